import assert from 'node:assert/strict';
import { importCsv } from '../support/flow.js';
import { find } from '../support/merging.js';
import { Review } from '../support/review.js';
import { paperIn, unsearchedFinding } from '../support/unsearched.js';
import { since, testUpgrade, upgrade } from '../support/upgrade.js';

testUpgrade('the duplicate searches of a release count', { from: since('0.3.0') }, async ({ daemon }) => {
  const searched = await Review.create(daemon),
    unsearched = await Review.create(daemon);
  for (const review of [searched, unsearched])
    for (const journal of ['Gait Research', 'Gait Res']) await importCsv(review, paperIn(journal));
  await find(searched);
  await upgrade(daemon);
  assert.equal(await unsearchedFinding(searched), undefined);
  assert.match((await unsearchedFinding(unsearched))!.detail!, /^2 /);
});
