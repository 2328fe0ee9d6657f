import assert from 'node:assert/strict';
import { External } from '../support/adoption.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('answers are adopted beside a session of a release', {}, async ({ daemon }) => {
  const review = await Review.ready(daemon);
  const ada = await review.member('reviewer'),
    ben = await review.member('reviewer');
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: false })));
  await upgrade(daemon);
  const external = await External.ofForm(review);
  await external.load(['studyId,randomised', `${review.studies[0]},yes`], `reviewer=${ben.id}`);
  assert.equal((await external.adopt()).completedSessions, 1);
  assert.equal((await body(review.admin.get(`${review.path}/forms/${review.form}/tasks`))).items.length, 1);
  await verified(review);
});
