// The sources that found each study, and what undoing an import does to them.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import { Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { importCsv } from './support/flow.js';
import { ctl, dataOf } from './support/integrity.js';
import { merge, read, split } from './support/merging.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { expectSources, exported, search, studyIds, undoAsPreviewed } from './support/sources.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const single = { agreement: { mode: 'single' } } as const;
const range = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

/** The numbers of the listed studies. The total and the list's export must agree with them. */
async function listed(review: Review, filter: string): Promise<number[]> {
  const numbers = (rows: { pmid?: string }[]) => rows.map(({ pmid }) => Number(pmid)).sort((a, b) => a - b);
  const { items, total }: Schemas['StudyPage'] = await read(review, `studies?query=&${filter}`);
  assert.equal(total, items.length);
  assert.deepEqual(numbers(await exported(review, `study-list.csv?${filter}`)), numbers(items));
  return numbers(items);
}

async function sourcesByStudy(review: Review): Promise<Record<string, string>> {
  const rows = await exported(review, 'study-list.csv?withSources=true');
  return Object.fromEntries(rows.map((row) => [row['pmid'], row['sources']]));
}

test('an undo keeps the studies with work on them, and their source stays on every page', async () => {
  const review = await Review.create(daemon);
  const screening = await Screening.add(review, single);
  const ada = await review.member('reviewer');
  await search(review, 'MEDLINE', [1]);
  const embase = await search(review, 'Embase', [1, 2, 3, 4, 5, 6]);
  await search(review, 'Scopus', [3, 4]);
  const id = await studyIds(review);
  await body(screening.decide(ada, id(2), 'include'));
  await body(screening.decide(ada, id(3), 'include'));
  await body(
    review.admin.post(`${review.path}/protocol/searches`, {
      searchId: embase,
      baseVersion: 0,
      details: { searchedOn: '2020-03-01' },
    }),
  );

  const plan = await undoAsPreviewed(review, embase);
  assert.deepEqual(plan, { removed: 2, workedOn: 2, matchedSince: 1, unmatched: 1, stillCounted: 1 });
  await expectSources(review, { MEDLINE: 1, Embase: 1, Scopus: 2 });
  assert.match((await review.admin.get(`${review.path}/exports/methods.txt`)).text, /Embase \(n = 1; last searched/);
  assert.deepEqual(await listed(review, 'source=Embase'), [2]);
  assert.deepEqual(await sourcesByStudy(review), { 1: 'MEDLINE', 2: 'Embase', 3: 'Scopus', 4: 'Scopus' });

  await search(review, 'CINAHL', [2]);
  await expectSources(review, { MEDLINE: 1, CINAHL: 1, Scopus: 2 });
  assert.deepEqual(await listed(review, 'source=Embase'), []);
  await verified(review);
});

test('the flow, the checks and the paper warn of kept records, until the file is imported again', async () => {
  const review = await Review.create(daemon);
  const screening = await Screening.add(review, single);
  const ada = await review.member('reviewer');
  const embase = await search(review, 'Embase', [1, 2, 3]);
  const id = await studyIds(review);
  for (const n of [1, 2]) await body(screening.decide(ada, id(n), 'include'));
  const text = async (name: string) => (await review.admin.get(`${review.path}/${name}`)).text;
  const pages = ['prisma', 'checks', 'exports/methods.txt', 'exports/manuscript.md'];

  await undoAsPreviewed(review, embase);
  for (const page of pages) assert.match(await text(page), /import was undone still count under “Embase”: 2\./, page);
  assert.doesNotMatch(await text('exports/manuscript.md'), /Resolve them/);

  await search(review, 'Embase', [1, 2, 3]);
  await expectSources(review, { Embase: 3 });
  for (const page of pages) assert.doesNotMatch(await text(page), /was undone/, page);
});

test('studies that stayed for another import count again when that is undone, until a second undo', async () => {
  const review = await Review.create(daemon);
  const embase = await search(review, 'Embase', [1, 2, 3]);
  const scopus = await search(review, 'Scopus', [1, 2]);
  assert.deepEqual(await undoAsPreviewed(review, embase), { removed: 1, matchedSince: 2 });
  await expectSources(review, { Scopus: 2 });
  assert.deepEqual(await undoAsPreviewed(review, scopus), { unmatched: 2 });
  await expectSources(review, { Embase: 2 });
  assert.deepEqual(await undoAsPreviewed(review, embase), { removed: 2, alreadyRemoved: 1 });
  await expectSources(review, {});
});

for (const [name, undoesScopus] of [
  ['found elsewhere', false],
  ['that it removes', true],
] as const)
  test(`a second undo leaves the exports of an earlier time alone, with studies ${name}`, async () => {
    const review = await Review.create(daemon);
    const embase = await search(review, 'Embase', [1, 2, 3]);
    const scopus = await search(review, 'Scopus', [1, 2]);
    await undoAsPreviewed(review, embase);
    if (undoesScopus) await undoAsPreviewed(review, scopus);
    const time: string = (await read(review, 'operations')).items[0].finishedAt;
    await until('a later millisecond', async () => Date.now() > Date.parse(time));
    const methods = async () => (await review.admin.get(`${review.path}/exports/methods.txt?asOf=${time}`)).text;
    const cited = await methods();
    assert.match(cited, undoesScopus ? /from Embase \(n = 2\)\./ : /from Scopus \(n = 2\)\./);
    await undoAsPreviewed(review, embase);
    assert.equal(await methods(), cited);
    await verified(review);
  });

test('no undo changes the flow or the methods of an earlier time', async () => {
  const review = await Review.create(daemon);
  const embase = await search(review, 'Embase', [1, 2, 2, 3]);
  const scopus = await search(review, 'Scopus', [1, 2, 2, 4]);
  const asOf = async (time: string) => ({
    flow: (await read(review, `prisma?asOf=${time}`)).flow as Schemas['Flow'],
    methods: (await review.admin.get(`${review.path}/exports/methods.txt?asOf=${time}`)).text,
  });
  const seen = new Map<string, Awaited<ReturnType<typeof asOf>>>();
  for (const undone of [embase, scopus, embase]) {
    const time: string = (await read(review, 'operations')).items[0].finishedAt;
    await until('a later millisecond', async () => Date.now() > Date.parse(time));
    seen.set(time, await asOf(time));
    await undoAsPreviewed(review, undone);
    for (const [earlier, cited] of seen) assert.deepEqual(await asOf(earlier), cited);
  }
  const counts = (key: string) => [...seen.values()].map(({ flow }) => flow.counts.find((each) => each.key === key)?.n);
  assert.deepEqual(counts('database_results'), [8, 4, 2]);
  assert.deepEqual(counts('duplicates'), [4, 1, 0]);
  await verified(review);
});

for (const kind of ['match', 'merge'])
  test(`splitting a ${kind} adds no search to the methods of an earlier time`, async () => {
    const review = await Review.create(daemon);
    const embase = await search(review, 'Embase', [1]);
    await search(review, 'Scopus', [kind === 'match' ? 1 : 2]);
    const id = await studyIds(review);
    if (kind === 'merge') await merge(review, id(2), id(1));
    await undoAsPreviewed(review, embase);
    const time: string = (await read(review, 'operations')).items[0].finishedAt;
    await until('a later millisecond', async () => Date.now() > Date.parse(time));
    const methods = async (query = '') => (await review.admin.get(`${review.path}/exports/methods.txt${query}`)).text;
    const cited = await methods(`?asOf=${time}`);
    assert.doesNotMatch(cited, /Embase/);
    const { items }: Schemas['CitationPage'] = await read(review, `studies/${id(1)}/citations`);
    const citationId = items.find(({ result }) => result === 'matched')?.id;
    if (kind === 'merge') await split(review, id(2));
    else await body(review.admin.post(`${review.path}/citations/split`, { citationId }));
    assert.match(await methods(), /Embase/);
    assert.equal(await methods(`?asOf=${time}`), cited);
  });

test('an undone search that kept a study is replaced by a later import of its name, not an earlier one', async () => {
  const review = await Review.create(daemon);
  const screening = await Screening.add(review, single);
  const searches = async () => {
    const protocol: { searches: { importIds: string[] }[] } = await read(review, 'protocol');
    return protocol.searches.flatMap(({ importIds }) => importIds).sort();
  };
  const earlier = await search(review, 'Embase', [1]);
  const undone = await search(review, 'Embase', [2]);
  await body(screening.decide(await review.member('reviewer'), (await studyIds(review))(2), 'include'));
  await undoAsPreviewed(review, undone);
  assert.deepEqual(await searches(), [earlier, undone].sort());
  const later = await search(review, 'Embase', [3]);
  assert.deepEqual(await searches(), [earlier, later].sort());
});

test('the studies of an imported review have no source', async () => {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const file = { text: readFileSync('tests/fixtures/revman/zinc.rm5'), headers: { 'Content-Type': 'application/xml' } };
  const { id } = await body(admin.ask('POST', '/v1/project-imports?fileName=zinc.rm5', file));
  const review = Review.of(daemon, admin, id);
  await review.addStudies([{ pmid: '5', title: 'Study 5' }]);
  const rows = await exported(review, 'study-sources.csv');
  const kinds = new Set(rows.map((row) => `${row['source']}/${row['sourceType']}/${row['counted']}`));
  assert.deepEqual([...kinds].sort(), ['//false', 'Not specified/database/true']);
  assert.deepEqual(await listed(review, 'source=Not%20specified'), [5]);
  assert.deepEqual(Object.values(await sourcesByStudy(review)).filter(Boolean), ['Not specified']);
});

test('a preview is refused as the undo is, and changes nothing', async () => {
  const review = await Review.create(daemon);
  const preview = (id: string) => `${review.path}/imports/${id}/undo-preview`;
  const id = await search(review, 'Embase', [1]);
  await (await review.member('reconciler')).refused('Refused', 'GET', preview(id));
  await review.admin.refused('NotFound', 'GET', preview(review.project));
  await review.admin.refused('ValidationFailed', 'GET', preview(await search(review, 'Dry', [2], '&dryRun=true')));
  assert.equal((await body(review.admin.get(preview(id)))).source, 'Embase');
  await expectSources(review, { Embase: 1 });
  await undoAsPreviewed(review, id);
  await review.admin.refused('ValidationFailed', 'GET', preview(id));
});

test('a source has all its imports, follows a new name, and combines with an outcome', async () => {
  const review = await Review.create(daemon);
  const screening = await Screening.add(review, single);
  const ada = await review.member('reviewer');
  await search(review, 'Embase', [1, 2, 2]);
  const misnamed = await search(review, 'Embse', [3]);
  await search(review, 'MEDLINE', [2, 4]);
  await search(review, 'MEDLINE', [1], '&sourceType=update');
  await review.addStudies([{ pmid: '5', title: 'Study 5' }]);
  await body(screening.decide(ada, (await studyIds(review))(2), 'include'));
  assert.deepEqual(await listed(review, 'source=Embase'), [1, 2]);
  await body(
    review.admin.post(`${review.path}/imports/${misnamed}/source`, {
      source: 'Embase',
      sourceType: 'database',
      baseVersion: 0,
    }),
  );
  assert.deepEqual(await listed(review, 'source=EMBASE'), [1, 2, 3]);
  assert.deepEqual(await listed(review, 'source=Embse'), []);
  assert.deepEqual(await listed(review, 'source=MEDLINE'), [2, 4]);
  assert.deepEqual(await listed(review, 'source=Not%20specified'), [5]);
  const included = `source=Embase&stage=${screening.stage}&outcome=Included`;
  assert.deepEqual(await listed(review, included), [2]);
  assert.deepEqual(await sourcesByStudy(review), {
    1: 'Embase',
    2: 'Embase;MEDLINE',
    3: 'Embase',
    4: 'MEDLINE',
    5: 'Not specified',
  });

  assert.equal((await body(ada.get(`${review.path}/studies?query=&source=Embase`))).total, 3);
  await ada.refused('Refused', 'GET', `${review.path}/studies?${included}`);
  await ada.refused('Refused', 'GET', `${review.path}/exports/study-sources.csv`);
});

test('a list with its sources can be imported again, and the column becomes no field', async () => {
  const review = await Review.create(daemon);
  await search(review, 'Embase', [1]);
  const { text } = await review.admin.get(`${review.path}/exports/study-list.csv?withSources=true`);
  const { counts, report } = await importCsv(review, text);
  assert.equal(counts.matched, 1);
  assert.equal(report!.columns.find(({ column }) => column === 'sources')!.field, null);
  assert.equal((await exported(review, 'study-list.csv'))[0]!['sources'], undefined);
});

test('sources follow a merge and its split', async () => {
  const review = await Review.create(daemon);
  const embase = await search(review, 'Embase', [1]);
  await search(review, 'Scopus', [2]);
  const id = await studyIds(review);
  await merge(review, id(2), id(1));
  assert.deepEqual(await listed(review, 'source=Scopus'), [1]);
  const rows = await exported(review, 'study-sources.csv');
  assert.deepEqual(rows.map((row) => `${row['study/pmid']} ${row['source']} ${row['result']}`).sort(), [
    '1 Embase added',
    '1 Scopus merged',
  ]);

  assert.deepEqual(await undoAsPreviewed(review, embase), { workedOn: 1 });
  await expectSources(review, { Scopus: 1 });
  await split(review, id(2));
  await expectSources(review, { Embase: 1, Scopus: 1 });
  assert.deepEqual(await listed(review, 'source=Scopus'), [2]);
});

test('a study loses the source of a record that is split off, also in the index', async () => {
  const review = await Review.create(daemon);
  await search(review, 'MEDLINE', range(600));
  const embase = await search(review, 'Embase', [1, 2]);
  const page = (filter: string): Promise<Schemas['StudyPage']> => read(review, `studies?query=&limit=1&${filter}`);
  await until('the index', async () => (await page('source=MEDLINE')).total === 600);
  const [study] = (await page('source=Embase')).items;
  const citationId = (await read(review, `studies/${study!.id}/citations`)).items[1].id;
  await search(review, 'Scopus', range(600));
  await until('the index', async () => (await page('source=Scopus')).total === 600);
  await body(review.admin.post(`${review.path}/citations/split`, { citationId }));
  assert.equal((await page('source=Embase')).total, 2);
  assert.equal((await page(`import=${embase}`)).total, 2);
  await expectSources(review, { MEDLINE: 600, Embase: 2, Scopus: 600 });
  assert.deepEqual(await undoAsPreviewed(review, embase), { removed: 1, unmatched: 1 });
});

test('a preview and the export cover several batches, and a study with more records than a page', async () => {
  const review = await Review.create(daemon);
  const embase = await search(review, 'Embase', [...range(1001), ...Array<number>(260).fill(1)]);
  await search(review, 'Scopus', range(60));
  await expectSources(review, { Embase: 1261, Scopus: 60 });
  assert.deepEqual(await undoAsPreviewed(review, embase), { removed: 941, matchedSince: 60, unmatched: 260 });
  await expectSources(review, { Scopus: 60 });
});

test('sources cover more imports than one batch', async () => {
  const review = await Review.create(daemon);
  for (const n of range(251)) await search(review, n === 1 || n === 251 ? 'Embase' : 'Scopus', [n]);
  assert.deepEqual(await listed(review, 'source=Embase'), [1, 251]);
});

test('a large preview sees sessions and merges, as the undo does', async () => {
  const review = await Review.ready(daemon);
  const embase = await search(review, 'Embase', range(101));
  await search(review, 'Scopus', [1, 102]);
  const { items }: Schemas['StudyPage'] = await read(review, 'studies?limit=200');
  const id = (n: number) => items.find(({ pmid }) => pmid === `${n}`)!.id;
  await body((await review.member('reviewer')).post(`${review.session(id(2))}/save`, review.body({})));
  await merge(review, id(102), id(3));
  assert.deepEqual(await undoAsPreviewed(review, embase), {
    removed: 98,
    workedOn: 2,
    matchedSince: 1,
    stillCounted: 1,
  });
});

test('evidencectl previews an undo, filters by source and exports the sources', async () => {
  const review = await Review.create(daemon);
  const token = `${dataOf(daemon)}/token`;
  const run = (...words: string[]) =>
    ctl([...words, '--project', review.project, '--server', daemon.api, '--token-file', token]);
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  const embase = await search(review, 'Embase', [1, 2, 3]);
  await search(review, 'Scopus', [3]);
  assert.match(run('import', 'undo', embase, '--dry-run'), /^removed +2$/m);
  assert.match(run('study', 'find', '--query', 'study', '--source', 'Scopus'), /Matches: 1\./);
  assert.match(run('export', 'sources', '--ids-only'), /,active,Scopus,database,true,matched,/);
});
