// A command that awaits its operation gets a refusal as a 409 problem.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { newKey } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';

const wait = { Prefer: 'wait=30' };
const headers = { Prefer: 'wait=30, refusal-as-problem' };
const csv = { ...wait, 'Content-Type': 'text/csv' };

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start({ console: 'off' });
});
after(() => daemon.done());

async function unfinished() {
  const review = await Review.ready(daemon);
  const ada = await review.member('reviewer');
  assert.equal((await ada.post(`${review.session()}/save`, review.body({ participants: 1 }))).status, 200);
  return { review, ada, admin: review.admin, completion: `${review.path}/stages/${review.stage}/complete` };
}

test('a completion with unfinished work is NotReady, also when it is replayed', async () => {
  const { review, ada, admin, completion } = await unfinished();
  const key = newKey();
  const first = await admin.ask('POST', completion, { key, body: {}, headers: wait });
  assert.deepEqual([first.status, first.json.outcome, first.json.commandId], [409, 'NotReady', key]);
  assert.deepEqual(first.json.operation.result.blockers, [
    { kind: 'incomplete', studyId: review.studies[0], reviewerId: ada.id },
  ]);

  const again = await admin.ask('POST', completion, { key, body: {}, headers: wait });
  assert.deepEqual([again.status, again.headers.get('idempotency-replayed')], [409, 'true']);
  assert.deepEqual(again.json.operation, first.json.operation);

  const preferred = await admin.ask('POST', completion, { key, body: {}, headers });
  assert.deepEqual([preferred.status, preferred.headers.get('preference-applied')], [409, 'refusal-as-problem']);
  const polled = await admin.get(`${review.path}/operations/${first.json.operation.id}`, wait);
  assert.deepEqual([polled.status, polled.json], [200, first.json.operation]);
});

test('a read of the operation waits for its end, and gives the problem only when asked', async () => {
  const { admin, completion } = await unfinished();
  const begun = await admin.ask('POST', completion, { body: {}, headers: { Prefer: 'refusal-as-problem' } });
  assert.equal(begun.status, 202);
  const location = begun.headers.get('location')!;
  assert.equal((await admin.get(location, headers)).json.outcome, 'NotReady');

  const plain = await admin.get(location);
  assert.deepEqual([plain.status, plain.json.status, plain.json.refusal], [200, 'refused', 'NotReady']);
  const cached = { 'If-None-Match': plain.headers.get('etag')! };
  assert.equal((await admin.get(location, { ...cached, Prefer: 'wait=30' })).status, 304);
  assert.equal((await admin.get(location, { ...cached, Prefer: 'Refusal-As-Problem' })).json.outcome, 'NotReady');
  assert.equal((await admin.get(location, { Prefer: 'refusal-as-problem; x=1, wait=30' })).json.outcome, 'NotReady');
});

test('an operation that succeeds is 200 with the preference too', async () => {
  const { admin, completion } = await unfinished();
  const begun = await admin.post(completion, { force: true });
  const ended = await admin.get(begun.headers.get('location')!, headers);
  assert.deepEqual([ended.status, ended.json.status], [200, 'succeeded']);
  assert.deepEqual([ended.headers.get('preference-applied'), ended.headers.get('retry-after')], ['wait=30', null]);
});

test('somebody who may not read the operation does not learn its refusal', async () => {
  const { ada, admin, completion } = await unfinished();
  const { json } = await admin.finish(completion, { body: {} });
  const { problem } = await ada.get(completion.replace(/stages.*/, `operations/${json.id}`), headers);
  assert.deepEqual([problem.outcome, problem['operation']], ['Refused', undefined]);
});

test('a bulk update with an invalid row is ValidationFailed', async () => {
  const review = await Review.ready(daemon);
  const text = `studyId,title\n${newKey()},Corrected\n`;
  const { json } = await review.admin.ask('POST', `${review.path}/bulk-updates`, { text, headers: csv });
  assert.deepEqual([json.outcome, json.errors[0].code], ['ValidationFailed', 'seeOperation']);
  assert.equal(json.operation.result.bulkUpdate.refusals[0].row, 2);
});

test('a refusal that is retryable elsewhere does not invite a retry with the same key', async () => {
  const review = await Review.ready(daemon);
  const ada = await review.member('reviewer');
  await ada.post(`${review.path}/stages/${review.stage}/studies/${review.studies[0]}/claim`, {});
  const text = `studyId,title\n${review.studies[0]},Corrected\n`;
  const { json } = await review.admin.ask('POST', `${review.path}/bulk-updates`, { text, headers: csv });
  assert.deepEqual([json.outcome, json.retryable, json.operation.refusal], ['Cancelled', false, 'Locked']);
  assert.match(json.detail, /^Some studies are in use/);
});
