// An analysis's number is a member of the request. Only an import puts it into the name too.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { manuscriptOf } from './support/manuscript.js';
import { amendmentsOf, markProtocol } from './support/protocol.js';
import { importFile, revManFile } from './support/revman.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

const FILE = revManFile([
  { drug: 'Aspirin', name: 'Death', rows: { 'Aas 1957': [10, 20], 'Cole 2000': [12, 19] } },
  { drug: 'Aspirin', name: 'Stroke', rows: { 'Aas 1957': [5, 8], 'Cole 2000': [4, 9] } },
]);

async function imported(context: TestContext, options: Parameters<typeof Daemon.start>[0] = {}, file = FILE) {
  const daemon = await Daemon.start(options);
  context.after(() => daemon.done());
  const { review, get } = await importFile(daemon, file);
  const { admin, path } = review;
  const list = async (): Promise<Schemas['Analysis'][]> => (await get('/analyses')).items;
  const [death, stroke] = (await list()) as [Schemas['Analysis'], Schemas['Analysis']];
  const create = (name: string, members: object = {}) =>
    admin.post(`${path}/analyses`, { definition: { ...death.definition, name, role: 'main' }, ...members });

  async function update(id: string, members: object, name?: string) {
    const { version, definition } = (await list()).find((each) => each.id === id)!;
    const renamed = { ...definition, name: name ?? definition.name };
    return admin.post(`${path}/analyses/${id}`, { baseVersion: version, definition: renamed, ...members });
  }

  const headings = async () =>
    (await manuscriptOf(review)).sections.flatMap(({ title, analysisId }) =>
      analysisId ? title.replace(/:.*/, '') : [],
    );
  return { review, list, death: death.id, stroke: stroke.id, create, update, headings };
}

test('analyses print their numbers in order, and their names whole', async (context) => {
  const { review, list, death, stroke, create, update, headings } = await imported(context);
  await body(create('3.1 Tesla'));
  await body(create('1.10 Gy', { number: '1.10' }));
  const { id } = await body(create('2.5 Gy against sham', { number: '1.2' }));
  await body(update(id, { number: null }));
  await body(update(death, {}, 'Mortality'));
  assert.deepEqual(await headings(), [
    'Analysis 1.1. Mortality',
    'Analysis 1.2. 2.5 Gy against sham',
    'Analysis 1.10. 1.10 Gy',
    'Analysis 2.1. Stroke',
    'Analysis 3.1. 3.1 Tesla',
  ]);

  await body(update(id, { number: '2.5' }));
  await body(update(death, { number: '4.1' }));
  await body(update(stroke, { clear: ['number'] }));
  assert.deepEqual(await headings(), [
    'Analysis 1.10. 1.10 Gy',
    'Analysis 2.5. 2.5 Gy against sham',
    'Analysis 4.1. Mortality',
    'Analysis 5.1. Stroke',
    'Analysis 5.2. 3.1 Tesla',
  ]);
  assert.deepEqual(
    (await list()).map(({ number, definition }) => [number, definition.name]),
    [
      ['4.1', 'Mortality'],
      [undefined, 'Stroke'],
      [undefined, '3.1 Tesla'],
      ['1.10', '1.10 Gy'],
      ['2.5', '2.5 Gy against sham'],
    ],
  );

  const { id: version } = await body(review.admin.post(`${review.path}/versions`, { name: 'Renumbered' }));
  const page = (await review.admin.get(`${review.path}/versions/${version}/review.html`)).text;
  const sources = [...page.matchAll(/<h3 id="rows_\d+">.*?Analysis ([\d.]+)\./g)].map(([, number]) => number);
  assert.deepEqual(sources, ['1.10', '2.5', '4.1', '5.1', '5.2']);
  await verified(review);
});

test('an imported name that is edited after its number shows that number once', async (context) => {
  const { death, stroke, update, headings } = await imported(context);
  await body(update(death, {}, '1.1 1.1 mg against placebo'));
  await body(update(stroke, {}, '2.1 Any stroke'));
  assert.deepEqual(await headings(), ['Analysis 1.1. 1.1 mg against placebo', 'Analysis 2.1. Any stroke']);
  await body(update(death, { number: '1.5' }));
  await body(update(stroke, { number: '2.2' }, '2.1 Fatal stroke'));
  assert.deepEqual(await headings(), ['Analysis 1.5. 1.1 mg against placebo', 'Analysis 2.2. Fatal stroke']);
});

test('the changes since a version show each number once', async (context) => {
  const { review, death, create, update } = await imported(context);
  const { id } = await body(review.admin.post(`${review.path}/versions`, { name: 'First' }));
  await body(update(death, { number: '1.5' }));
  await body(create('Pain'));
  const changes = await body(review.admin.get(`${review.path}/versions/${id}/changes`));
  const names = changes.analyses.map(({ name }: Schemas['AnalysisChange']) => name);
  assert.deepEqual(names.sort(), ['1.5 Death', '2.1 Stroke', 'Pain']);
});

test('plots and amendments show each number once', async (context) => {
  const { review, death, stroke, create, update } = await imported(context);
  async function plotTitle(id: string) {
    const { forestSvg } = await body(review.admin.get(`${review.path}/analyses/${id}/result`));
    return /<title>Forest plot: ([^<]*)/.exec(forestSvg)![1];
  }
  await body(update(death, { number: '1.4' }));
  assert.deepEqual([await plotTitle(death), await plotTitle(stroke)], ['1.4 Death', '2.1 Stroke']);
  await body(update(death, { number: '1.5' }));
  assert.equal(await plotTitle(death), '1.5 Death');

  await markProtocol(review);
  await body(create('Pain', { number: '1.2' }));
  assert.deepEqual(await amendmentsOf(review), ['The analysis “1.2 Pain” was added.']);
});

test('the analyses of a file that repeats a number are renumbered', async (context) => {
  const { headings } = await imported(context, {}, FILE.replace('<COMPARISON NO="2">', '<COMPARISON NO="1">'));
  assert.deepEqual(await headings(), ['Analysis 1. Death', 'Analysis 2. Stroke']);
});

test('a number that is malformed, taken or also cleared is refused with its cause', async (context) => {
  const { death, create, update } = await imported(context);
  const cases = [
    [{ number: '2.1' }, /^\/number invalidAnalysis “2\.1 Stroke” already has the number 2\.1\.$/],
    [{ number: '1,2' }, /^\/number invalidAnalysis .*two whole numbers/],
    [{ number: '' }, /^\/number invalidAnalysis .*two whole numbers/],
    [{ number: '1.2', clear: ['number'] }, /^\/clear\/0 setAndCleared/],
  ] as const;
  for (const [members, expected] of cases)
    for (const { json } of [await create('Pain', members), await update(death, members)]) {
      const [{ pointer, code, message }] = json.errors;
      assert.match(`${pointer} ${code} ${message}`, expected);
    }
});

test('before the activation an analysis keeps its number, and gets no other', async (context) => {
  const { list, death, create, update } = await imported(context, { activation: 'hold' });
  assert.equal((await create('Pain', { number: '1.2' })).json.reason, 'notActivated');
  assert.equal((await update(death, { number: '1.2' })).json.reason, 'notActivated');
  assert.equal((await update(death, { clear: ['number'] })).json.reason, 'notActivated');
  await body(update(death, { number: '1.1' }, 'Mortality'));
  await body(create('1.2 Pain'));
  assert.deepEqual(
    (await list()).map(({ number }) => number),
    ['1.1', '2.1', undefined],
  );
});
