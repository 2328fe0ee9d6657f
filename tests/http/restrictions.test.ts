// Analyses of only some studies, experiments or arms.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { confirm, pooled, redefine } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { judgement, seen, stateKind, summaryOf } from './support/grade.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { ask, reviewOf } from './support/outcome-form.js';
import { republish } from './support/publishing.js';
import type { Tree } from './support/results.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

type Result = Schemas['AnalysisResult'];

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const questions = (species: Record<string, string> = { m: 'Mouse', r: 'Rat' }) =>
  [
    { id: 'blinded', label: 'Blinded', kind: 'boolean' },
    { id: 'experiment', label: 'Experiments', kind: 'unit' },
    {
      id: 'species',
      label: 'Species',
      kind: 'choice',
      unit: 'experiment',
      options: Object.entries(species).map(([id, label]) => ({ id, label })),
    },
    ask('arm', 'unit', 'experiment'),
    { id: 'dose', label: 'Dose', kind: 'decimal', unit: 'arm' },
    ask('control', 'reference', 'arm', { target: 'arm' }),
    ask('participants', 'integer', 'arm'),
    ask('mean', 'decimal', 'arm', { label: 'Immobility' }),
    ask('sd', 'decimal', 'arm'),
  ] as Schemas['QuestionInput'][];

/** A vehicle and the doses that name it. Each dose's mean difference is that dose. */
function arms(doses: number[], base = 0): Tree[] {
  const $id = randomUUID(),
    rest = { participants: 8, sd: '1' };
  return [
    { $id, arm: base ? `Vehicle ${base} mg` : 'Vehicle', mean: `${base}`, ...rest },
    ...doses.map((dose) => ({
      arm: `Drug ${dose} mg`,
      dose: `${dose}`,
      control: [$id],
      mean: `${base + dose}`,
      ...rest,
    })),
  ];
}
const paper =
  (experiments: Record<string, Tree[]>, study: Tree = {}) =>
  () => ({
    ...study,
    experiment: {
      instances: Object.entries(experiments).map(([species, instances], at) => ({
        experiment: `Experiment ${at + 1}`,
        ...(species && { species }),
        arm: { instances },
      })),
    },
  });

const MICE = { questionId: 'species', choiceIds: ['m'] };
const reasons = ({ studies }: Result) =>
  studies.map(({ reason = 'pooled', needsAttention }) => reason + (needsAttention ? '!' : ''));
const rows = (result: Result) =>
  result.rows.map((row) => `${Number(row.estimate)} ${row.intervention!.n}/${row.comparator!.n}`).sort();

async function analysed(papers: (() => Tree)[], settings: object) {
  const review = await stateKind(await reviewOf(daemon, papers, questions()), 'intervention', 'animals');
  const id = await confirm(review, { measure: 'MD', better: 'lower', ...settings });
  return { review, id, result: await pooled(review, id) };
}

const update = (review: Review, { analysis }: Result, changes: object) =>
  review.admin.post(`${review.path}/analyses/${analysis.id}`, {
    baseVersion: analysis.version,
    definition: { ...analysis.definition, ...changes },
  });

const mixed = () => [paper({ m: arms([2]), r: arms([50]) }), paper({ m: arms([4]) }), paper({ r: arms([60]) })];

test('only the mice are pooled, every name says so, and the rats are not missed', async () => {
  const { review, result } = await analysed(mixed(), { restrictions: [MICE] });
  assert.deepEqual(reasons(result), ['pooled', 'pooled', 'otherAnswer']);
  assert.deepEqual(rows(result), ['2 8/8', '4 8/8']);
  assert.equal(Number(result.pooled!.estimate), 3);
  assert.equal(result.title, 'Immobility (Species: Mouse)');
  assert.match(result.methods, /The analysis was restricted to “Species: Mouse”\./);

  const { results } = await body(review.admin.get(`${review.path}/results-not-pooled`));
  assert.deepEqual(
    results.map(({ reason, n }) => `${reason} ${n}`),
    ['otherAnswer 16', 'otherAnswer 16'],
  );

  const { definition } = (await summaryOf(review)).proposals[0]!;
  await body(review.admin.post(`${review.path}/grade-tables`, { definition }));
  const row = (await summaryOf(review)).tables[0]!.rows[0]!;
  assert.equal(row.outcome, 'Immobility (Species: Mouse)');
  assert.match(JSON.stringify(row.domains), /Every included study within the restriction that makes this comparison/);

  const text = textOf(await manuscriptOf(review));
  assert.match(text, /We restricted the analysis to results with the characteristics stated in its title/);
  assert.match(text, /1: Immobility \(Species: Mouse\) \| 2 \| 0 \| 0$/m);
  await verified(review);
});

test('a control follows its doses, and is divided among those that remain', async () => {
  const papers = [paper({ m: arms([5, 10, 40]) }), paper({ m: [...arms([20]), ...arms([80], 100)] })];
  const { review, id, result } = await analysed(papers, {
    restrictions: [{ questionId: 'dose', from: '5', to: '20' }],
  });
  assert.deepEqual(rows(result), ['20 8/8', '7.5 16/8']);
  assert.deepEqual(reasons(result), ['pooled', 'pooled']);

  await body(update(review, result, { subgroupQuestionId: 'dose', sharedControl: 'divided' }));
  const divided = await pooled(review, id);
  assert.deepEqual(rows(divided), ['10 8/4', '20 8/8', '5 8/4']);
  assert.deepEqual(reasons(divided), ['pooled', 'pooled']);
  assert.match(
    (await review.admin.get(`${review.path}/analyses/${id}/exports/network.csv`)).text,
    /restricted only by questions about the whole study/,
  );
});

test('an experiment without the answer is a finding until the lead decides', async () => {
  const papers = [paper({ m: arms([2]), '': arms([4]) }), paper({ '': arms([9]) })];
  const { review, id, result } = await analysed(papers, { restrictions: [MICE] });
  assert.deepEqual(reasons(result), ['pooled!', 'unanswered!']);
  assert.match(result.studies[0]!.explanation!, /is restricted: Experiment 2, Drug 4 mg\./);
  assert.match(
    (await review.admin.get(`${review.path}/checks`)).text,
    /Immobility \(Species: Mouse\): Lacks an answer/,
  );

  await body(update(review, result, { restrictions: [{ ...MICE, unanswered: 'leftOut' }] }));
  const without = await pooled(review, id);
  assert.deepEqual(reasons(without), ['pooled', 'otherAnswer']);

  await body(update(review, without, { restrictions: [{ ...MICE, unanswered: 'kept' }], experimentsApart: true }));
  assert.deepEqual(rows(await pooled(review, id)), ['2 8/8', '4 8/8', '9 8/8']);
});

test('a study without the outcome counts as missing only inside the restrictions', async () => {
  const papers = [
    paper({ m: arms([2]) }, { blinded: true }),
    paper({}, { blinded: true }),
    paper({}, { blinded: false }),
  ];
  const { result } = await analysed(papers, { restrictions: [{ questionId: 'blinded', choiceIds: ['true'] }] });
  assert.deepEqual(reasons(result), ['pooled', 'notReported', 'otherAnswer']);
});

test('a paper that reports only its rats is missing from the mice, and an excluded one of rats is not', async () => {
  const silent = arms([3]).map((arm) =>
    Object.fromEntries(Object.entries(arm).filter(([id]) => !['mean', 'sd'].includes(id))),
  );
  const { review, id, result } = await analysed([...mixed(), paper({ m: silent, r: arms([7]) })], {
    restrictions: [MICE],
  });
  await body(update(review, result, { exclusions: [{ studyId: review.studies[2], reason: 'An outlier' }] }));
  assert.deepEqual(reasons(await pooled(review, id)), ['pooled', 'pooled', 'otherAnswer', 'notReported']);
});

test('a control’s result leaves with the only dose that has one too', async () => {
  const [vehicle, low, high] = arms([5, 40]);
  const { mean: _mean, sd: _sd, ...silent } = low!;
  const papers = [paper({ m: arms([5]) }), paper({ m: [vehicle!, silent, high!] })];
  const { result } = await analysed(papers, { restrictions: [{ questionId: 'dose', to: '20' }] });
  assert.deepEqual(reasons(result), ['pooled', 'notReported']);
});

test('a control’s mean leaves with the only dose that has a result, though that is a median', async () => {
  const form = [
    ...questions().filter(({ id }) => id !== 'mean' && id !== 'sd'),
    ask('outcome', 'text', 'arm'),
    ...['mean', 'sd', 'median'].map((id) => ask(id, 'decimal', 'arm')),
  ] as Schemas['QuestionInput'][];
  const measured = (doses: number[]): Tree[] => arms(doses).map((arm) => ({ ...arm, outcome: 'Immobility' }));
  const [vehicle, ...doses] = measured([5, 40]);
  const [low, high] = doses.map(({ mean: _mean, sd: _sd, ...silent }) => silent);
  const papers = [paper({ m: measured([5]) }), paper({ m: [vehicle!, low!, { ...high, median: '12' }] })];
  const review = await reviewOf(daemon, papers, form);
  const id = await confirm(review, {
    measure: 'MD',
    better: 'lower',
    restrictions: [{ questionId: 'dose', to: '20' }],
  });
  assert.deepEqual(reasons(await pooled(review, id)), ['pooled', 'notReported']);
});

test('a control’s result on another scale leaves with the only dose that has that scale', async () => {
  const form = [
    ...questions().filter(({ id }) => id !== 'mean' && id !== 'sd'),
    { id: 'reading', label: 'Readings', kind: 'unit', unit: 'arm' },
    ask('outcome', 'text', 'reading'),
    ask('scale', 'text', 'reading'),
    ask('mean', 'decimal', 'reading'),
    ask('sd', 'decimal', 'reading'),
  ] as Schemas['QuestionInput'][];
  const scales = [['seconds', 'counts'], ['seconds'], ['counts']];
  const measured = arms([5, 40]).map(({ mean, sd, ...arm }, at) => ({
    ...arm,
    reading: { instances: scales[at]!.map((scale) => ({ reading: 'Swim', outcome: 'Immobility', scale, mean, sd })) },
  })) as Tree[];
  const review = await reviewOf(daemon, [paper({ m: measured })], form);
  const id = await confirm(review, {
    measure: 'MD',
    better: 'lower',
    unit: 'counts',
    restrictions: [{ questionId: 'dose', to: '20' }],
  });
  const [study] = (await pooled(review, id)).studies;
  assert.equal(study!.reason, 'otherUnit');
  assert.doesNotMatch(JSON.stringify(study), /oneSide/);
});

test('of two controls that no arm names, the one of another species is left out', async () => {
  const arm = (name: string, species: string, mean: number) => ({
    arm: name,
    species,
    control: name.startsWith('Vehicle'),
    mean: `${mean}`,
    sd: '1',
    participants: 8,
  });
  const all = [
    arm('Drug 1 mg', 'm', 12),
    arm('Vehicle 1 mg', 'm', 10),
    arm('Drug 2 mg', 'r', 90),
    arm('Vehicle 2 mg', 'r', 50),
  ];
  const byArm = [
    ...questions().filter(({ id }) => id !== 'species' && id !== 'control'),
    { ...questions()[2]!, unit: 'arm' },
    ask('control', 'boolean', 'arm'),
  ] as Schemas['QuestionInput'][];
  const review = await reviewOf(daemon, [paper({ '': all })], byArm);
  const result = await pooled(review, await confirm(review, { measure: 'MD', restrictions: [MICE] }));
  assert.deepEqual([rows(result), reasons(result)], [['2 8/8'], ['pooled']]);
});

test('the changes since a version name the earlier restriction', async () => {
  const { review, result } = await analysed(mixed(), { restrictions: [MICE] });
  const version = await body(review.admin.post(`${review.path}/versions`, { name: 'Submitted' }));
  await body(update(review, result, { restrictions: [{ ...MICE, choiceIds: ['r'] }] }));
  const { analyses } = await body(review.admin.get(`${review.path}/versions/${version.id}/changes`));
  assert.match(analyses[0].warning, /^The earlier result was restricted to “Species: Mouse”\./);
});

test('a conclusion that is rated alike under another restriction has changed', async () => {
  const dosed = { questionId: 'dose', from: '1' };
  const { review, id } = await analysed(mixed(), { restrictions: [{ ...MICE, choiceIds: ['m', 'r'] }, dosed] });
  const post = (path: string, request: object) => body(review.admin.post(`${review.path}/${path}`, request));
  const table = await post('grade-tables', { definition: (await summaryOf(review)).proposals[0]!.definition });
  const rate = async () =>
    post(`grade-tables/${table.id}/rate`, {
      ...seen((await summaryOf(review)).tables[0]!.rows[0]!),
      judgement: { ...judgement(), size: 'large' },
    });
  await rate();
  const version = await post('versions', { name: 'Submitted' });
  async function changedParts(...restrictions: object[]) {
    await body(update(review, await pooled(review, id), { restrictions }));
    await rate();
    const changes: Schemas['ReviewChanges'] = await body(
      review.admin.get(`${review.path}/versions/${version.id}/changes`),
    );
    return (changes.conclusions ?? []).flatMap(({ parts }) => parts);
  }
  assert.deepEqual(await changedParts({ ...dosed, from: '1.0' }, { ...MICE, choiceIds: ['r', 'm'] }), []);
  assert.deepEqual(await changedParts(dosed, MICE), ['restriction']);
});

test('new labels change no number, and a lost question pools nothing', async () => {
  const { review, id } = await analysed(mixed(), { restrictions: [MICE] });
  const options = { policy: { completed: 'keepCounted' } };
  await manuscriptOf(review);
  await republish(review, questions({ m: 'Mus', r: 'Mouse' }), options);
  assert.deepEqual(rows(await pooled(review, id)), ['2 8/8', '4 8/8']);
  assert.match(textOf(await manuscriptOf(review)), /Immobility \(Species: Mus\)/);

  await republish(
    review,
    questions().filter(({ id }) => id !== 'species'),
    options,
  );
  const stale = await pooled(review, id);
  assert.deepEqual(reasons(stale), Array(3).fill('staleRestriction'));
  assert.match(stale.warning!, /^Nothing is pooled, because the analysis is restricted by a question/);
});

test('a restriction that keeps nothing is refused, and no client drops one unawares', async () => {
  const { review, id, result } = await analysed(mixed(), { restrictions: [MICE] });
  const pointerOf = async (restrictions?: object[]) =>
    (await update(review, result, { restrictions })).json.errors[0].pointer;
  for (const fault of [{}, { from: '1e3' }, { from: '9', to: '2' }, { to: '2', choiceIds: ['m'] }, MICE])
    assert.equal(await pointerOf([MICE, { questionId: 'dose', ...fault }]), '/definition/restrictions/1');
  assert.equal(await pointerOf(undefined), '/definition/restrictions');

  assert.deepEqual(reasons(await redefine(review, id, { restrictions: undefined })), Array(3).fill('pooled'));
});
