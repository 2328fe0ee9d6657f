import assert from 'node:assert/strict';
import { Extraction } from '../support/extraction.js';
import { approve } from '../support/gold.js';
import { operate } from '../support/merging.js';
import { since, testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('work that a release stored can be withdrawn', { from: since('0.3.0') }, async ({ daemon }) => {
  const made = await Extraction.done(daemon, 1),
    { review } = made;
  await approve(review);
  await upgrade(daemon);
  const { withdrawal } = await operate(review, `members/${made.pair[0].id}/withdraw-work`, {
    reason: 'Second account',
  });
  assert.deepEqual(withdrawal, { studies: 1, votes: 2, adjudications: 0, forms: 1, outcomes: 2, gold: 1 });
  assert.deepEqual(await made.states(), []);
  await verified(review);
});
