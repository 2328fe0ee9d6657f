import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hasAsked } from '../../web/src/rules/blinding.js';
import { rolesToInvite } from '../../web/src/rules/team-size.js';
import type { Schemas } from '../http/support/caller.js';

const members = (...roles: Schemas['Role'][][]) => roles.map((each) => ({ roles: each }) as Schemas['MemberView']);

test('a request covers what it names and everything inside it, for the member who asked', () => {
  const forStudy = [{ memberId: 'ada', stageId: 's', studyId: 'x' }];
  assert.equal(hasAsked(forStudy, 'ada', { stage: 's', study: 'x' }), true);
  assert.equal(hasAsked(forStudy, 'ben', { stage: 's', study: 'x' }), false);
  assert.equal(hasAsked(forStudy, 'ada', { stage: 't', study: 'x' }), false);
  assert.equal(hasAsked(forStudy, 'ada', { stage: 's' }), false);
  assert.equal(hasAsked([{ memberId: 'ada', stageId: 's' }], 'ada', { stage: 's', study: 'y' }), true);
  assert.equal(hasAsked([{ memberId: 'ada', stageId: 's' }], 'ada', {}), false);
  assert.equal(hasAsked([{ memberId: 'ada' }], 'ada', { stage: 't', study: 'y' }), true);
});

test('an invitation offers Reconciler only while somebody is needed to settle differences', () => {
  const lead: Schemas['Role'][] = ['admin', 'reviewer'];
  assert.deepEqual(rolesToInvite(['pair'], members(lead)), ['reviewer', 'reconciler']);
  assert.deepEqual(rolesToInvite(['pair'], members(lead, ['reviewer'])), ['reviewer']);
  assert.deepEqual(rolesToInvite(['team'], members(lead)), ['reviewer', 'reconciler']);
  assert.deepEqual(rolesToInvite(['team'], members(lead, ['reconciler'])), ['reviewer']);
  assert.deepEqual(rolesToInvite(['team'], members(['admin'])), ['reviewer']);
  assert.deepEqual(rolesToInvite(['solo'], members(lead)), ['reviewer']);
});
