import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { assertHolds, flipBit, pdf, sha256, upload } from '../support/full_texts.js';
import { checked, confirmAccess, ctl, dataOf, largestTable, restore } from '../support/integrity.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { onMongoDB, since, stop, testUpgrade } from '../support/upgrade.js';

/** As if the table had been damaged before the backup. In a running store, a compaction could rewrite it from the cache. */
function damageWithInventory(backup: string, table: string): void {
  const digest = () => sha256(readFileSync(`${backup}/${table}`)),
    before = digest(),
    inventory = `${backup}/INVENTORY`;
  flipBit(`${backup}/${table}`, 10);
  const lines = readFileSync(inventory, 'utf8').replace(before, digest());
  writeFileSync(
    inventory,
    lines.replace(/^sum \w+$/m, (_, at: number) => `sum ${sha256(Buffer.from(lines.slice(0, at)))}`),
  );
}

testUpgrade(
  'a backup is checked and restored, and one made of a damaged table is refused',
  { from: since('0.4.0'), skip: onMongoDB },
  async ({ daemon }) => {
    const review = await Review.ready(daemon, 50),
      study = review.studies[0]!,
      bytes = pdf(),
      data = dataOf(daemon);
    await body(upload(review, review.admin, study, bytes));
    ctl(['backup', `${data}/good`, '--control', daemon.control]);
    await stop(daemon);
    const table = largestTable(`${data}/good`);
    cpSync(`${data}/good`, `${data}/bad`, { recursive: true });
    damageWithInventory(`${data}/bad`, table);
    assert.match(ctl(['store', 'check', `${data}/bad`], 6), new RegExp(`checksum mismatch.* ${table}`));
    assert.match(ctl(['restore', `${data}/bad`, '--data', `${data}/refused`], 1), new RegExp(table));

    assert.equal(ctl(['store', 'check', `${data}/good`]), 'The backup is whole.\n');
    restore(daemon, 'good');
    daemon.released = null;
    await daemon.restart();
    confirmAccess(daemon);
    assert.equal((await checked(review)).findings, 0);
    await assertHolds(review, study, bytes);
  },
);
