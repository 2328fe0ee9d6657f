// Reviewers claim the next study and vote on it: one virtual user per token.
//
//   k6 run -e EVIDENCED_TOKENS=t,t,… -e EVIDENCED_PROJECT=P -e EVIDENCED_STAGE=T \
//          [-e EVIDENCED_URL=http://127.0.0.1:8080] tests/load/k6/screen.js
//
// The votes are random and permanent: use a project made for this, with version 1 of the stage's profile.
/* global __ENV, __VU */

import http from 'k6/http';
import { check, sleep } from 'k6';
import { Counter } from 'k6/metrics';
import { need, uuid } from './session.js';

const tokens = need('EVIDENCED_TOKENS').split(',');
const stage = `${__ENV.EVIDENCED_URL || 'http://127.0.0.1:8080'}/v1/projects/${need('EVIDENCED_PROJECT')}/stages/${need('EVIDENCED_STAGE')}`;
const votes = new Counter('votes');

export const options = {
  vus: tokens.length,
  duration: '30s',
  thresholds: {
    'http_req_duration{name:next}': ['p(95)<150'],
    'http_req_duration{name:decide}': ['p(95)<150'],
    votes: ['count>0'],
    checks: ['rate==1'],
  },
};

function post(name, path, body) {
  const headers = { Authorization: `Bearer ${tokens[__VU - 1]}`, 'Content-Type': 'application/json', 'Idempotency-Key': uuid() };
  const response = http.post(stage + path, JSON.stringify(body), { headers, tags: { name } });
  return check(response, { [`${name} succeeded`]: (r) => r.status === 200 }) ? response.json() : {};
}

export default function screen() {
  const { study, reason } = post('next', '/next', {});
  if (!study) {
    sleep(reason === 'searching' ? 0 : 1);
    return;
  }
  const decision = Math.random() < 0.1 ? 'include' : 'exclude';
  votes.add(post('decide', `/studies/${study}/decision`, { profileVersion: 1, decision }).decisionId ? 1 : 0);
}
