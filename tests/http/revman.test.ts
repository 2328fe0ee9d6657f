// A RevMan review is imported, and the stored project gives the totals that the file states.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { strFromU8, unzipSync, zipSync } from 'fflate';
import { Caller, type Schemas } from './support/caller.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { testData } from './support/data.js';
import { importFile, revManFile } from './support/revman.js';
import { body } from './support/screening.js';

const FIXTURES = 'tests/fixtures/revman';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

/** The estimate and its limits, by "1.2" or "1.2 Subgroup". */
type Totals = Map<string, number[]>;

function totalsOfRevMan5(file: Buffer): Totals {
  const totals: Totals = new Map();
  const elements = /<(COMPARISON|\w+_OUTCOME|\w+_SUBGROUP) ([^>]*)>\s*<NAME[^>]*>([^<]*)/g;
  let comparison = '';
  let analysis = '';
  for (const [, element = '', attributes = '', name = ''] of file.toString('latin1').matchAll(elements)) {
    const value = (key: string) => new RegExp(`\\b${key}="([^"]*)"`).exec(attributes)?.[1] ?? '';
    const numbers = ['EFFECT_SIZE', 'CI_START', 'CI_END'].map((key) => Number(value(key)));
    if (element === 'COMPARISON') comparison = value('NO');
    if (element.endsWith('OUTCOME')) analysis = `${comparison}.${value('NO')}`;
    if (numbers[1] === numbers[2]) continue;
    if (element.endsWith('SUBGROUP')) totals.set(`${analysis} ${name.trim()}`, numbers);
    else if (value('TOTALS') === 'YES') totals.set(analysis, numbers);
  }
  return totals;
}

function totalsOfPackage(file: Uint8Array): Totals {
  const rows = Object.entries(unzipSync(file))
    .filter(([name]) => name.includes('-estimates'))
    .flatMap(([, bytes]) => parseRecords(strFromU8(bytes)))
    .filter((row) => row['Mean']);
  return new Map(
    rows.map((row) => [
      `${row['Analysis group']}.${row['Analysis number']} ${row['Subgroup'] ?? ''}`.trim(),
      ['Mean', 'CI start', 'CI end'].map((column) => Number(row[column])),
    ]),
  );
}

async function imported(file: Uint8Array) {
  const lead = new Caller(daemon, 'evidenced:create-project');
  const headers = { 'Content-Type': 'application/octet-stream' };
  const { status, text, json } = await lead.ask('POST', '/v1/project-imports', { text: file, headers });
  assert.equal(status, 200, text);
  const { id, report }: Schemas['ProjectImportReceipt'] = json;
  const get = (path: string) => lead.get(`/v1/projects/${id}${path}`);
  const verification = (await get('/verification')).text;
  assert.equal(JSON.parse(verification.trim().split('\n').at(-1)!).summary.findings, 0, verification);
  const stored: Totals = new Map();
  for (const analysis of (await get('/analyses')).json.items as Schemas['Analysis'][]) {
    const result: Schemas['AnalysisResult'] = (await get(`/analyses/${analysis.id}/result`)).json;
    const number = analysis.definition.name.split(' ')[0];
    for (const { name, pooled } of [{ name: '', pooled: result.pooled }, ...result.subgroups])
      if (pooled)
        stored.set(
          `${number} ${name}`.trim(),
          [pooled.estimate, pooled.interval.lower, pooled.interval.upper].map(Number),
        );
  }
  return { report, stored };
}

/** The totals that only one side has, or whose numbers differ by more than this part of the interval's width. */
function differences(stored: Totals, published: Totals, tolerance = 1e-6): string[] {
  return [...new Set([...stored.keys(), ...published.keys()])].filter((key) => {
    const [ours, theirs] = [stored.get(key), published.get(key)];
    return !ours || !theirs?.every((number, i) => Math.abs(number - ours[i]!) <= tolerance * (theirs[2]! - theirs[1]!));
  });
}

test('every kind of analysis in a RevMan 5 file comes out as the file states it', async () => {
  const file = readFileSync(`${FIXTURES}/zinc.rm5`);
  const { report, stored } = await imported(file);
  // The file has a 99 % interval there.
  assert.deepEqual(differences(stored, totalsOfRevMan5(file)), ['1.3']);
  assert.deepEqual([report.totalsCompared, report.totalsDiffering], [10, 0]);
});

test('so does a data package, whose total may have other rows than its subgroups', async () => {
  const names = readdirSync(`${FIXTURES}/package`);
  const file = zipSync(Object.fromEntries(names.map((name) => [name, readFileSync(`${FIXTURES}/package/${name}`)])));
  const { report, stored } = await imported(file);
  assert.deepEqual(differences(stored, totalsOfPackage(file), 1e-4), []);
  assert.deepEqual([report.totalsCompared, report.totalsDiffering], [5, 0]);
  assert.equal(report.analyses.at(-1)?.name, '2.1 Time to recovery (Other data)');
});

test('a total that does not follow from its rows is named', async () => {
  const changed = readFileSync(`${FIXTURES}/zinc.rm5`, 'latin1').replace('O_E="-4.0"', 'O_E="-5.0"');
  const { report } = await imported(Buffer.from(changed));
  const differing = report.analyses.filter(({ totals }) => totals.some(({ differs }) => differs));
  assert.deepEqual(
    differing.map(({ name }) => name),
    ['2.2 Time to a cold'],
  );
});

test('deleting analyses opens no problem about the arms that the import added for a study’s second row', async () => {
  const subgroup = (name: string) => `<DICH_SUBGROUP><NAME>${name}</NAME>$&</DICH_SUBGROUP>`;
  const file = revManFile([
    { drug: 'Aspirin', rows: { Abbott: [10, 20], Baker: [12, 19] } },
    { drug: 'Aspirin', name: 'Stroke', rows: { Abbott: [5, 9] } },
  ]).replace(/<DICH_DATA STUDY_ID="Abbott" EVENTS_1="5"[^>]*>/, subgroup('Young') + subgroup('Old'));
  const { admin, path } = (await importFile(daemon, file)).review;
  const { items, sorting }: Schemas['AnalysisList'] = await body(admin.get(`${path}/analyses`));
  assert.ok(sorting.arms.some(({ arm }) => arm === 'Placebo #2'));
  for (const { id, version } of items)
    await body(admin.post(`${path}/analyses/${id}/delete`, { baseVersion: version }));
  assert.deepEqual((await body(admin.get(`${path}/checks`))).findings, []);
});

for (const [name, totalsOf, overallCount, count, doubtCount] of [
  ['sore-throat.rm5', totalsOfRevMan5, 20, 41, 0],
  ['amyloid-data-package.zip', totalsOfPackage, 77, 276, 9],
] as const) {
  const { path, skip } = testData(`reviews/${name}`);
  test(`every total and subtotal of ${name} comes out as published`, { skip }, async () => {
    const file = readFileSync(path);
    const published = totalsOf(file);
    const { report, stored } = await imported(file);
    assert.deepEqual(
      [[...published.keys()].filter((key) => !key.includes(' ')).length, published.size],
      [overallCount, count],
    );
    assert.deepEqual(differences(stored, published, 1e-5), []);
    assert.deepEqual([report.totalsCompared, report.totalsDiffering], [count, 0]);
    assert.equal(report.doubtCount ?? 0, doubtCount, 'analyses of a scale to which the file gives both directions');
  });
}
