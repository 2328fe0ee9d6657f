import assert from 'node:assert/strict';
import { test } from 'node:test';
import { until } from '../locks/cluster.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { startReleased, upgrade, verified } from '../support/upgrade.js';

test('the progress of a project of the previous release is counted without a request for it', async context => {
  const daemon = await startReleased(context), review = await Review.ready(daemon, 600, { target: 1 });
  const ada = await review.member('reviewer'), answers = review.body({ randomised: false });
  await body(ada.post(`${review.session()}/complete`, answers));
  await upgrade(daemon);
  await body(ada.post(`${review.session(review.studies[1])}/save`, answers));
  const progress = () => body(ada.get(`${review.path}/stages/${review.stage}/progress`));
  await until('the recount', async () => (await progress()).complete);
  assert.deepEqual((await progress()).extraction, { untouched: 598, inProgress: 1, ready: 1 });
  await verified(review);
});
