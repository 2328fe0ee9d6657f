// A file that is imported twice under one source is one search.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { expectFlow, importCsv } from './support/flow.js';
import { read } from './support/merging.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { expectSources, search, undoAsPreviewed } from './support/sources.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const FILE = 'title\nWalking\nSleep\nSalt\n';
const searchesOf = async (review: Review): Promise<Schemas['ProtocolSearch'][]> =>
  (await read(review, 'protocol')).searches;

test('one file, imported twice without any parameter, is one search of three records', async () => {
  const review = await Review.create(daemon);
  const first = await importCsv(review, FILE);
  const second = await importCsv(review, FILE);
  assert.deepEqual([second.report!.repeats!.operationId, second.report!.repeats!.countedOnce], [first.id, true]);
  const { warnings } = await expectFlow(review, { database_results: 3, duplicates: 0 });
  assert.equal(warnings, undefined);
  const searches = await searchesOf(review);
  assert.equal(searches.length, 1);
  await verified(review);
});

test('imports of one file that race count once', async () => {
  const review = await Review.create(daemon);
  await Promise.all([1, 2, 3].map(() => search(review, 'Embase', [1, 2, 3])));
  await expectSources(review, { Embase: 3 });
  assert.equal((await searchesOf(review)).length, 1);
});

test('the same bytes count for each source, and once again when a source is corrected', async () => {
  const review = await Review.create(daemon);
  await search(review, 'Embase', [1, 2, 3]);
  const other = await search(review, 'Medline', [1, 2, 3]);
  const again = await search(review, 'embase', [1, 2, 3]);
  assert.equal((await read(review, `operations/${again}`)).report.repeats.countedOnce, true);
  await expectSources(review, { Embase: 3, Medline: 3 });
  const corrected = { sourceType: 'database', source: 'Embase', baseVersion: 0 };
  await body(review.admin.post(`${review.path}/imports/${other}/source`, corrected));
  await expectSources(review, { Embase: 3 });
});

test('the repeat counts once the first import is undone', async () => {
  const review = await Review.create(daemon);
  const first = await search(review, 'Embase', [1, 2, 3]);
  await search(review, 'Embase', [1, 2, 3]);
  assert.deepEqual(await undoAsPreviewed(review, first), { matchedSince: 3 });
  await expectSources(review, { Embase: 3 });
});

test('the details that were entered for the repeat describe the one search', async () => {
  const review = await Review.create(daemon);
  await search(review, 'Embase', [1, 2, 3]);
  const searchId = await search(review, 'Embase', [1, 2, 3]);
  const described = { searchId, baseVersion: 0, details: { platform: 'Ovid' } };
  await body(review.admin.post(`${review.path}/protocol/searches`, described));
  assert.deepEqual(
    (await searchesOf(review)).map(({ details }) => details.platform),
    ['Ovid'],
  );
});
