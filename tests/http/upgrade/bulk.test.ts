import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bulkUpdate, contents, undoUpdate } from '../support/bulk.js';
import { Review } from '../support/review.js';
import { startReleased, upgrade, verified } from '../support/upgrade.js';

test('studies of the previous release can be updated in bulk and restored', async context => {
  const daemon = await startReleased(context), review = await Review.create(daemon);
  await review.addStudies([{ doi: '10.1/a' }, { doi: '10.1/b' }]);
  await upgrade(daemon);
  const original = await contents(review);
  const { id } = await bulkUpdate(review, ['studyId,doi', `${review.studies[0]},10.1/b`, `${review.studies[1]},10.1/a`]);
  assert.deepEqual((await contents(review)).map(study => study.doi), ['10.1/b', '10.1/a']);
  await undoUpdate(review, id);
  assert.deepEqual(await contents(review), original);
  await verified(review);
});
