import assert from 'node:assert/strict';
import { answers, find, merge, paper, read, split } from '../support/merging.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('studies of a release can be deduplicated, merged and split', { timeout: 120_000 }, async ({ daemon }) => {
  const review = await Review.ready(daemon, 2), [a, b] = review.studies as [string, string];
  await review.addStudies([paper(1), paper(1)]);
  for (const study of [a, b]) await body((await review.member('reviewer')).post(`${review.session(study)}/complete`, review.body({ randomised: false })));
  await upgrade(daemon);
  const original = await answers(review);
  assert.deepEqual(await find(review), { merged: 1, queued: 0 });
  await merge(review, b, a);
  assert.equal((await read(review, `studies/${a}`)).forms[0].completed, 2);
  await split(review, b);
  assert.equal(await answers(review), original);
  await verified(review);
});
