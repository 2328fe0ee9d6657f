import assert from 'node:assert/strict';
import { approve, choose, reconcile, taskPath } from '../support/gold.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('extractions of a release become tasks and gold', { timeout: 120_000 }, async ({ daemon, context }) => {
  const review = await Review.ready(daemon, 2);
  for (const differs of [true, false]) {
    const person = await review.member('reviewer');
    for (const [at, study] of review.studies.entries()) await body(person.post(`${review.session(study)}/complete`, review.body({ randomised: differs && at === 0 })));
  }
  const version = async () => (await body(review.admin.get(`${review.path}/studies/${review.studies[0]}`))).version, before = await version();
  await upgrade(daemon);
  while ((await body(review.admin.get(`${review.path}/forms/${review.form}/tasks`))).items.length < 2) context.signal.throwIfAborted();
  assert.equal(await version(), before);
  assert.deepEqual(await approve(review), { approved: 1, differing: 1, skipped: 0 });
  assert.equal((await reconcile(review.admin, taskPath(review), choose({ randomised: true }))).answers[0]!.origin, 'reconciled');
  await verified(review);
});
