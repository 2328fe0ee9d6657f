import assert from 'node:assert/strict';
import { bulkUpdate, contents, undoUpdate } from '../support/bulk.js';
import { Review } from '../support/review.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('studies of a release can be updated in bulk and restored', {}, async ({ daemon }) => {
  const review = await Review.create(daemon);
  await review.addStudies([{ doi: '10.1/a' }, { doi: '10.1/b' }]);
  await upgrade(daemon);
  const original = await contents(review);
  const { id } = await bulkUpdate(review, [
    'studyId,doi',
    `${review.studies[0]},10.1/b`,
    `${review.studies[1]},10.1/a`,
  ]);
  assert.deepEqual(
    (await contents(review)).map((study) => study.doi),
    ['10.1/b', '10.1/a'],
  );
  await undoUpdate(review, id);
  assert.deepEqual(await contents(review), original);
  await verified(review);
});
