import assert from 'node:assert/strict';
import { lock, retitle } from '../support/locks.js';
import { Review } from '../support/review.js';
import { onMongoDB, testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('a study from a release can be locked and written under the lock', {}, async ({ daemon }) => {
  const review = await Review.ready(daemon);
  const study = `${review.path}/studies/${review.studies[0]}`;
  await upgrade(daemon);
  if (onMongoDB) await assert.rejects(lock(review.admin, study), /noHomeMap/);
  const token = await lock(review.admin, study, { nodeOnly: onMongoDB });
  assert.equal((await retitle(review.admin, study, token, 0, 'Locked')).status, 200);
  await verified(review);
});
