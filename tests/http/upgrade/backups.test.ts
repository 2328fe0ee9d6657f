import assert from 'node:assert/strict';
import { assertHolds, flipBit, pdf, upload } from '../support/full_texts.js';
import { checked, ctl, dataOf, largestTable, restore } from '../support/integrity.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { onMongoDB, stop, testUpgrade } from '../support/upgrade.js';

testUpgrade('a backup is checked and restored, and one made of a damaged table is refused', { from: ['0.4.0'], skip: onMongoDB }, async ({ daemon }) => {
  const review = await Review.ready(daemon, 50), study = review.studies[0]!, bytes = pdf(), data = dataOf(daemon);
  await body(upload(review, review.admin, study, bytes));
  ctl(['backup', `${data}/good`, '--control', daemon.control]);
  const table = largestTable(`${data}/good`);
  flipBit(`${data}/store/${table}`, 10);
  ctl(['backup', `${data}/bad`, '--control', daemon.control]); // its inventory has the digest of the damaged bytes
  await stop(daemon);
  assert.match(ctl(['store', 'check', `${data}/bad`], 6), new RegExp(`checksum mismatch.* ${table}`));
  assert.match(ctl(['restore', `${data}/bad`, '--data', `${data}/refused`], 1), new RegExp(table));

  flipBit(`${data}/good/${table}`, 10); // they share it
  assert.equal(ctl(['store', 'check', `${data}/good`]), 'The backup is whole.\n');
  restore(daemon, 'good');
  daemon.released = null;
  await daemon.restart();
  assert.equal((await checked(review)).findings, 0);
  await assertHolds(review, study, bytes);
});
