// A result that lacks a number has one finding: that of an analysis which names it, or else `leftOut`.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { redefine } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { importFile } from './support/revman.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const pair = (study: string, time: string, mean: number, [control, drug] = ['8', '9']) => [
  `${study},Infarct volume,${time},Control,${mean + 15},9,${control}`,
  `${study},Infarct volume,${time},Drug,${mean},9,${drug}`,
];

async function imported(...rows: string[]) {
  const complete = [...pair('Alder 2018', '1 day', 35), ...pair('Birch 2019', '1 day', 37)];
  const sheet = ['Study,Outcome,Time,Arm,Mean,SD,N', ...complete, ...rows].join('\n');
  const { review, get } = await importFile(daemon, sheet, { 'direction:Infarct volume': 'lower' });
  const analyses: Schemas['Analysis'][] = (await get('/analyses')).items;

  async function findings() {
    const all: Schemas['ReviewFinding'][] = (await get('/checks')).findings;
    return all
      .filter(({ detail }) => /is missing/.test(detail ?? ''))
      .map(({ kind, cause, studies }) => `${kind}/${cause} ${studies.map(({ label }) => label).sort()}`);
  }

  const remove = ({ id, version }: Schemas['Analysis']) =>
    body(review.admin.post(`${review.path}/analyses/${id}/delete`, { baseVersion: version }));
  return { review, analyses, findings, remove };
}

test('a missing size is the finding of its analysis, and of the exports once there is none', async () => {
  const { analyses, findings, remove } = await imported(
    ...pair('Dahl 2021', '1 day', 41, ['8', '']),
    ...pair('Elm 2022', '1 day', 43, ['', '9']),
    ...pair('Fir 2017', '1 day', 45, ['', '']),
  );
  const once = ['analysis/unusable Dahl 2021,Elm 2022,Fir 2017'];
  assert.deepEqual(await findings(), once);
  assert.deepEqual(await findings(), once, 'from the cache');

  await remove(analyses[0]!);
  assert.deepEqual(
    (await findings()).sort(),
    ['Dahl 2021', 'Elm 2022', 'Fir 2017', 'Fir 2017'].map((study) => `leftOut/noParticipants ${study}`),
  );
});

test('a missing size that the analysis does not read keeps its own finding', async () => {
  const { review, analyses, findings, remove } = await imported(
    ...pair('Dahl 2021', '1 day', 41, ['8', '']),
    ...pair('Dahl 2021', '90 days', 30, ['', '9']),
  );
  const early = analyses.find(({ definition }) => definition.times.includes('1 day'))!;
  for (const other of analyses) if (other !== early) await remove(other);
  await redefine(review, early.id, { times: ['1 day'] });
  assert.deepEqual(await findings(), ['analysis/unusable Dahl 2021', 'leftOut/noParticipants Dahl 2021']);
});

test('a missing size keeps its own finding if the analysis excludes its study', async () => {
  const { review, analyses, findings } = await imported(...pair('Dahl 2021', '1 day', 41, ['8', '']));
  const { id } = analyses[0]!;
  const { studies }: Schemas['AnalysisResult'] = await body(review.admin.get(`${review.path}/analyses/${id}/result`));
  const studyId = studies.find(({ label }) => label === 'Dahl 2021')!.id;
  await redefine(review, id, { exclusions: [{ studyId, reason: 'Another model of stroke' }] });
  assert.deepEqual(await findings(), ['leftOut/noParticipants Dahl 2021']);
});
