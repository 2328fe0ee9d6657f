// Reviews with gold answers, on a daemon that lasts for the importing test file.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { OUTCOMES } from '../console/templates.js';
import { Daemon } from '../http/support/daemon.js';
import { approve } from '../http/support/gold.js';
import { complete, type Tree } from '../http/support/results.js';
import { Review } from '../http/support/review.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

/** Two reviewers enter the same, each under their own instance ids. */
export async function extract(studies: (() => Tree)[], asked = OUTCOMES.definition.questions): Promise<Review> {
  const review = await Review.create(daemon),
    pair = [await review.member('reviewer'), await review.member('reviewer')];
  await review.addForm({ target: 2 }, asked);
  await review.addStudies(studies.map((_, at) => ({ customId: `S${at}` })));
  for (const [at, tree] of studies.entries())
    for (const person of pair) await complete(review, person, review.studies[at]!, tree());
  assert.equal((await approve(review)).approved, studies.length);
  return review;
}
