import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Daemon } from '../http/support/daemon.js';
import { singleNode } from '../http/support/locks.js';
import { Review } from '../http/support/review.js';
import { clientOf, Line } from './support/work.js';

test('an acquisition whose response is lost is retried into the same lock', async (context) => {
  const daemon = await Daemon.start(singleNode);
  context.after(() => daemon.done());
  const review = await Review.ready(daemon),
    line = new Line(daemon),
    { studyLocks } = clientOf(review.admin, line);
  const study = { project: review.project, study: review.studies[0]! };
  let requests = 0;
  line.loses = () => (requests++ === 0 ? 'unanswered' : undefined);
  const lock = await studyLocks.acquire(study, { leaseMs: 600_000 });
  assert.ok(lock.outcome === 'Done' && requests === 2);
  const { token } = lock.receipt;
  assert.ok(JSON.stringify(await studyLocks.inspect(study)).includes(token));
  assert.equal((await studyLocks.release(study, token)).outcome, 'Done');
  assert.equal((await studyLocks.renew(study, token)).outcome, 'LockNotHeld');
});
