// Imports that start a duplicate search, and those that none has covered.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { importCsv } from './support/flow.js';
import { ctl, dataOf } from './support/integrity.js';
import { find, read } from './support/merging.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { paperIn, unsearchedFinding } from './support/unsearched.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const NO_SEARCH = '?findDuplicates=false';

test('a certain duplicate in a second search is merged, although the requests ask for nothing', async () => {
  const review = await Review.create(daemon);
  await importCsv(review, paperIn('Gait Research'));
  const { counts, duplicateSearchId } = await importCsv(review, paperIn('Gait Res'));
  assert.equal(counts.added, 1);
  assert.equal((await read(review, `operations/${duplicateSearchId}`)).result.duplicates.merged, 1);
  assert.equal((await read(review, 'studies')).items.length, 1);
  assert.equal(await unsearchedFinding(review), undefined);
  await verified(review);
});

test('a search and a bulk update succeed while the search of an import runs', async () => {
  const review = await Review.create(daemon);
  const send = (path: string, text: string, type = 'text/csv') =>
    body(review.admin.ask('POST', review.path + path, { text, headers: { 'Content-Type': type, Prefer: 'wait=30' } }));
  const titles = (topic: string) => `title\n${Array.from({ length: 600 }, (_, i) => `${topic}${i}\n`).join('')}`;
  await send('/imports', titles('Zinc'));
  assert.equal((await send('/duplicates/find', '{}', 'application/json')).status, 'succeeded');
  const [study] = (await read(review, 'studies')).items;
  await send('/imports', titles('Iron'));
  assert.equal((await send('/bulk-updates', `studyId,customId\n${study.id},007\n`)).status, 'succeeded');
  await verified(review);
});

test('only an applied import starts its search, and evidencectl waits for it', async () => {
  const review = await Review.create(daemon);
  const [file, token] = [`${dataOf(daemon)}/embase.csv`, `${dataOf(daemon)}/token`];
  const target = ['--project', review.project, '--server', daemon.api, '--token-file', token];
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  writeFileSync(file, paperIn('Gait Research'));
  ctl(['import', file, '--keep-duplicates', ...target]);
  assert.equal((await importCsv(review, paperIn('Gait Res'), '?dryRun=true')).duplicateSearchId, undefined);
  assert.deepEqual(await read(review, 'duplicates/count'), { queued: 0, unsearched: 1 });
  writeFileSync(file, paperIn('Gait Res'));
  assert.match(ctl(['import', file, ...target]), /merged\W+1/);
  assert.deepEqual(await read(review, 'duplicates/count'), { queued: 0 });
  assert.match(ctl(['import', file, '--find-duplicates', ...target]), /merged\W+0/);
  await verified(review);
});

test('one unsearched file is a finding, whose acceptance lasts until the next import', async () => {
  const review = await Review.create(daemon);
  const both = paperIn('Gait Research') + paperIn('Gait Res').split('\n')[1];
  assert.equal((await importCsv(review, both, NO_SEARCH)).duplicateSearchId, undefined);
  assert.equal((await read(review, 'studies')).items.length, 2);
  const accepted = { findingId: (await unsearchedFinding(review))!.id, reason: 'Done in EndNote' };
  await body(review.admin.post(`${review.path}/checks/accept`, accepted));
  const later = await importCsv(review, 'title\nZinc\n', NO_SEARCH);
  assert.equal((await unsearchedFinding(review))!.accepted, undefined);
  await body(review.admin.finish(`${review.path}/imports/${later.id}/undo`));
  assert.equal((await unsearchedFinding(review))!.accepted!.reason, 'Done in EndNote');
  await find(review);
  assert.equal(await unsearchedFinding(review), undefined);
});

test('a batch of studies counts as an import in that finding', async () => {
  const review = await Review.create(daemon);
  await review.addStudies([{ title: 'Walking' }]);
  assert.equal(await unsearchedFinding(review), undefined);
  await review.addStudies([{ title: 'Sleep' }, { title: 'Salt' }]);
  assert.match((await unsearchedFinding(review))!.detail!, /^3 /);
  assert.equal((await read(review, 'duplicates/count')).unsearched, 3);
  await find(review);
  assert.equal(await unsearchedFinding(review), undefined);
  await review.addStudies([{ title: 'Sugar' }]);
  assert.match((await unsearchedFinding(review))!.detail!, /^1 /);
  assert.equal((await read(review, 'duplicates/count')).unsearched, 1);
});

test('an import merges its own records, and only queues the duplicates among older ones', async () => {
  const review = await Review.create(daemon);
  const merges = async (csv: string) =>
    (await read(review, `operations/${(await importCsv(review, csv)).duplicateSearchId}`)).result.duplicates.merged;
  await importCsv(review, paperIn('Gait Research'), NO_SEARCH);
  await importCsv(review, paperIn('Gait Res'), NO_SEARCH);
  assert.equal(await merges('title\nZinc for the common cold\n'), 0);
  assert.deepEqual(await read(review, 'duplicates/count'), { queued: 1 });
  assert.match(JSON.stringify(await read(review, 'checks')), /"kind":"duplicates"/);

  const withAbstract = paperIn('Gait Resea').replace('journal\n', 'journal,abstract\n').replace(/\n$/, ',Walk.\n');
  assert.equal(await merges(withAbstract), 1);
  assert.equal((await read(review, 'studies')).items.length, 3);

  await find(review);
  assert.equal((await read(review, 'studies')).items.length, 2);
  await verified(review);
});
