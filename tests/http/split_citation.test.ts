// Splitting off a record that an import matched wrongly.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { expectFlow, importCsv } from './support/flow.js';
import { find, merge, read } from './support/merging.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const FIRST = 'title,doi\nSalt,10.1/s\n',
  SECOND = 'title,doi,authors,pages,abstract\nSalt,10.1/s,Moe B,12,A reply\n';

async function matched(first = FIRST, second = SECOND) {
  const review = await Review.create(daemon),
    screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await importCsv(review, first, '?source=MEDLINE');
  const { id: operation } = await importCsv(review, second, '?source=Embase');
  const study: string = (await read(review, 'studies')).items[0].id,
    citationId: string = (await read(review, `studies/${study}/citations`)).items[1].id;
  const path = `${review.path}/citations/split`;
  const matchOf = async (file: string) =>
    (await read(review, `operations/${(await importCsv(review, file, '?dryRun=true')).id}/rows`)).items[0].studyId;
  return {
    review,
    screening,
    operation,
    study,
    citationId,
    path,
    matchOf,
    split: () => body(review.admin.post(path, { citationId })),
  };
}

test('PRISMA counts a split record once, as unscreened, and earlier flows stay as they were', async () => {
  const { review, screening, operation, study, split } = await matched(),
    seen: [string, Record<string, number>][] = [];
  async function expect(database_results: number, duplicates: number, dbr_awaiting_screening: number) {
    const counts = {
      database_results,
      duplicates,
      dbr_awaiting_screening,
      records_screened: 1,
      'database_results/MEDLINE': 1,
    };
    await expectFlow(review, counts);
    const now = Date.now();
    while (Date.now() <= now);
    seen.push([new Date(now).toISOString(), counts]);
    for (const [asOf, earlier] of seen) await expectFlow(review, earlier, `?asOf=${asOf}`);
    await verified(review);
  }
  await body(screening.decide(await review.member('reviewer'), study, 'include'));
  await expect(2, 1, 0);
  await split();
  await expect(2, 0, 1);
  assert.equal((await body(review.admin.finish(`${review.path}/imports/${operation}/undo`))).counts.removed, 1);
  await expect(1, 0, 0);
});

test('the record takes its fields along once, and neither a search nor an import joins the two again', async () => {
  const { review, study, citationId, path, matchOf } = await matched();
  const responses = await Promise.all([1, 2].map(() => review.admin.post(path, { citationId })));
  assert.equal(responses.filter(({ status }) => status < 300).length, 1);
  assert.deepEqual(
    [(await read(review, `studies/${study}`)).abstract, (await read(review, `studies/${citationId}`)).abstract],
    [undefined, 'A reply'],
  );
  assert.deepEqual(
    [await find(review), await matchOf(FIRST), await matchOf(SECOND)],
    [{ merged: 0, queued: 0 }, study, citationId],
  );
  await review.admin.refused('Refused', 'POST', path, { body: { citationId: study } });
  await review.admin.refused('NotFound', 'POST', path, { body: { citationId: review.project } });
  await merge(review, citationId, study);
  await expectFlow(review, { database_results: 2, duplicates: 1 });
  await verified(review);
});

test("the import's filter and the record's second identifier lead only to the new study", async () => {
  const { review, operation, citationId, split, matchOf } = await matched(
    'title,pmid,doi\nSalt,7,10.1/a\n',
    'title,pmid,doi\nSalt,7,10.1/b\n',
  );
  await split();
  assert.deepEqual(
    [await matchOf('doi\n10.1/b\n'), await matchOf('title,pmid,doi\nSalt,7,10.1/b\n')],
    [citationId, citationId],
  );
  assert.deepEqual(
    (await read(review, `studies?import=${operation}`)).items.map(({ id }: { id: string }) => id),
    [citationId],
  );
  await verified(review);
});

test('fields that a merge passed on leave the primary too, or come from another record', async () => {
  const { review, study, split } = await matched();
  await importCsv(review, 'title,doi,abstract\nSalt,10.1/s,The letter\n');
  await review.addStudies([{ title: 'Salt intake' }]);
  await merge(review, study, review.studies[0]!);
  await split();
  const { authors, abstract } = await read(review, `studies/${review.studies[0]}`);
  assert.deepEqual([authors, abstract], [undefined, 'The letter']);
  await expectFlow(review, { database_results: 4, duplicates: 2 });
  await verified(review);
});

test('evidencectl splits a record, and then offers both studies to a doubtful row', async () => {
  const { review, study, citationId } = await matched(),
    token = `${daemon.control}.token`,
    file = `${daemon.control}.votes.csv`;
  const ctl = (line: string) =>
    execFileSync(
      `${process.env['EVIDENCED_BIN']}/evidencectl`,
      [...line.split(' '), '--project', review.project, '--token-file', token, '--server', daemon.api],
      { encoding: 'utf8', stdio: 'pipe' },
    );
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  writeFileSync(file, 'Title,Decision\nSalt,yes\n');
  assert.match(ctl(`study citations --study ${study}`), new RegExp(`${citationId} +matched +Embase +2 +Salt`));
  ctl(`study split-citation ${citationId}`);
  const { stage } = await Screening.add(review, { agreement: { mode: 'single' } }, { source: 'external' });
  const load = `adoption load ${file} --to-stage ${stage} --reviewer ${(await review.member('reviewer')).id}`;
  assert.throws(() => ctl(load), { stdout: new RegExp(`Row 2: Salt.*--pick 2=${citationId} +Salt`, 's') });
  assert.match(ctl(`${load} --pick 2=${citationId}`), /changed +1/);
});
