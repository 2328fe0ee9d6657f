// Reads while no byte of the data disk is free.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { pdf, upload } from './support/full_texts.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { startOnSmallDisk } from './support/small_disk.js';
import { withoutNamespaces } from './support/trust.js';
import { stop } from './support/upgrade.js';

const MIB = 1024 * 1024;
const options = { skip: withoutNamespaces };

async function addStudies(review: Review, count: number, abstract = ''): Promise<void> {
  for (let at = 0; at < count; at += 200)
    await review.addStudies(Array.from({ length: 200 }, (_, i) => ({ title: `Zinc ${at + i}`, abstract })));
}

async function exported(review: Review, name: string): Promise<Buffer> {
  const response = await fetch(`${review.daemon.api}${review.path}/exports/${name}`, {
    headers: { Authorization: `Bearer ${review.admin.token}` },
  });
  const bytes = Buffer.from(await response.arrayBuffer());
  assert.equal(response.status, 200, bytes.toString());
  return bytes;
}

async function awaitIndex(review: Review): Promise<void> {
  while ((await body(review.admin.get(`${review.path}/studies?query=`))).indexing) await setTimeout(50);
}

test('search, lists and exports work on a full disk, also after restarts', options, async (context) => {
  const { daemon, fill } = await startOnSmallDisk(context);
  const review = await Review.ready(daemon, 3);
  await addStudies(review, 600);
  await awaitIndex(review);
  await stop(daemon);
  await daemon.restart();
  await review.addStudies([{ title: 'Selenium' }]);
  for (const study of review.studies.slice(0, 3)) await body(upload(review, review.admin, study, pdf()));
  const workbook = await exported(review, 'references.xlsx');

  for (const restart of [null, () => daemon.kill(), () => stop(daemon)]) {
    await restart?.();
    fill('disk');
    if (restart) await daemon.restart();
    fill('disk');
    assert.equal((await body(review.admin.get(`${review.path}/search?q=selenium`))).items.length, 1);
    assert.equal((await body(review.admin.get(`${review.path}/studies?sort=title&query=`))).total, 604);
    assert.ok(workbook.equals(await exported(review, 'references.xlsx')));
    assert.ok((await exported(review, 'study-list.xlsx')).includes('xl/worksheets/sheet1.xml'));
    assert.ok((await exported(review, 'paper.zip')).includes('README.txt'));
  }

  await stop(daemon);
  await daemon.restart(); // empties the cache of exports
  fill('memory', 16 * MIB);
  for (const name of ['references.xlsx', 'paper.zip']) {
    const { detail } = await review.admin.refused('StoreUnavailable', 'GET', `${review.path}/exports/${name}`);
    assert.match(detail!, /disk is full/);
  }
});

test('an index that a full disk keeps behind says so', options, async (context) => {
  const { daemon, data, fill } = await startOnSmallDisk(context);
  const review = await Review.create(daemon);
  await addStudies(review, 600);
  await stop(daemon);
  rmSync(`${data}/index`, { recursive: true, force: true });
  fill('disk');
  await daemon.restart();
  const page = await body(review.admin.get(`${review.path}/search?q=zinc`));
  assert.deepEqual([page.indexing, page.items.length > 0], [true, true]);
});

test('a workbook that outgrows the disk moves to memory', options, async (context) => {
  const { daemon, fill } = await startOnSmallDisk(context);
  const review = await Review.create(daemon);
  await addStudies(review, 1200, 'zinc '.repeat(300));
  await awaitIndex(review);
  const workbook = await exported(review, 'references.xlsx');
  fill('disk', (64 + 14) * MIB); // the reserve, and room for the first rows
  assert.ok(workbook.equals(await exported(review, 'references.xlsx')));
});

test('a table that outgrows the disk moves to memory', options, async (context) => {
  const { daemon, fill } = await startOnSmallDisk(context);
  const review = await Review.create(daemon);
  await addStudies(review, 1200, 'zinc '.repeat(1000));
  await awaitIndex(review);
  const table = await exported(review, 'references.csv');
  assert.ok(table.length > 5 * MIB);
  fill('disk', (64 + 3) * MIB); // the reserve, and room for the first rows
  assert.ok(table.equals(await exported(review, 'references.csv')));
  fill('disk');
  assert.ok(table.equals(await exported(review, 'references.csv')));
});
