// Correlated rows and the further methods, from final answers to plots, scripts and the manuscript.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { chooseMethods, confirm, pooled, proposed, redefine } from './support/analyses.js';
import { Daemon } from './support/daemon.js';
import { gradedReview } from './support/grade.js';
import { ask, reviewOf } from './support/outcome-form.js';
import { markProtocol } from './support/protocol.js';
import type { Tree } from './support/results.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';
import { TRIAL_QUESTIONS, trialWith } from './support/trials.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const extracted = (studies: (() => Tree)[]) => reviewOf(daemon, studies, TRIAL_QUESTIONS);
const file = async (review: Review, id: string, name: string) =>
  (await review.admin.get(`${review.path}/analyses/${id}/exports/${name}`)).text;
const outcome = { scale: 'VAS', direction: 'lower' };
const CORRELATED = { threeLevel: true, experimentsApart: true, rowCorrelation: '0.5', window: {} };

/** The proposed summary of findings. */
async function findings(review: Review) {
  const { proposals } = await body(review.admin.get(`${review.path}/summary-of-findings`));
  await body(review.admin.post(`${review.path}/grade-tables`, { definition: proposals[0].definition }));
  const [table] = (await body(review.admin.get(`${review.path}/summary-of-findings`))).tables;
  return { row: table.rows[0], footnotes: table.footnotes.map(({ text }: { text: string }) => text).join('\n') };
}

async function refusal(review: Review, id: string, members: object): Promise<string> {
  const { version, definition } = (await pooled(review, id)).analysis;
  const request = { baseVersion: version, definition: { ...definition, ...members } };
  const response = await review.admin.post(`${review.path}/analyses/${id}`, request);
  assert.equal(response.status, 409);
  return response.text;
}

test('doses and times of the same participants are rows of one sample, whose members count once', async () => {
  const doses = (at: number) =>
    trialWith(
      { '4 weeks': [33 + at, 30 - at, 40], '8 weeks': [31 + 2 * at, 27 + at, 39] },
      { arms: ['Drug 5 mg', 'Drug 10 mg', 'Placebo'], outcome, study: { age: `${40 + 3 * at}` } },
    );
  const sexes = (means: number[]) => ['Men', 'Women'].map((subgroup) => ({ means, subgroup, n: 50 }));
  const bySex = trialWith({ '4 weeks': sexes([30, 38]), '8 weeks': sexes([29, 38]) }, { outcome });
  const review = await extracted([...[0, 1, 2, 3, 4, 5].map(doses), bySex]);
  const id = await confirm(review, CORRELATED);
  const result = await pooled(review, id);
  assert.deepEqual(
    [...result.rows.slice(0, 4), ...result.rows.slice(-4)].map(({ label, sample }) => `${label.slice(9)} ${sample}`),
    ['Drug 5 mg, 4 weeks 1', 'Drug 10 mg, 4 weeks 1', 'Drug 5 mg, 8 weeks 1', 'Drug 10 mg, 8 weeks 1'].concat([
      'Men, 4 weeks 1',
      'Men, 8 weeks 1',
      'Women, 4 weeks 2',
      'Women, 8 weeks 2',
    ]),
  );
  assert.equal(result.rows[0]!.comparator!.n, '100');
  assert.deepEqual([result.pooled!.rowCount, result.pooled!.participants, result.cautions], [28, '2000', undefined]);
  assert.deepEqual(
    result.otherCorrelations!.map(({ correlation }) => correlation),
    ['0.2', '0.8'],
  );
  assert.equal(result.rows[0]!.leaveOneOut!.rowCount, 24);
  assert.equal((await file(review, id, 'leave-one-out.svg')).match(/data-row=/g)!.length, 7);
  assert.match(await file(review, id, 'metafor.R'), /clubSandwich = TRUE/);
  assert.match(result.methods, /cluster-robust confidence interval.*a correlation of 0\.5/);
  const manuscript = (await review.admin.get(`${review.path}/exports/manuscript.md`)).text;
  for (const words of [
    /28 effect sizes from 7 studies \(n = 2,000\)/,
    /assumed correlation of 0\.2/,
    /Leave-one-out plot/,
  ])
    assert.match(manuscript, words);

  const byTime = await redefine(review, id, { subgroupsWithin: 'time', moderators: ['dose'] });
  assert.deepEqual([byTime.totals, byTime.pooled!.estimate], ['all', result.pooled!.estimate]);
  assert.ok(byTime.subgroupTest!.robustDf && byTime.regression!.coefficients[1]!.robustDf);
  const few = await redefine(review, id, { restrictions: [{ questionId: 'age', to: '46', unanswered: 'leftOut' }] });
  assert.deepEqual([few.pooled!.inconclusive, few.pooled!.prediction], [true, undefined]);
  assert.match(few.cautions!, /fewer than 4 degrees of freedom/);

  assert.match(await refusal(review, id, { rowCorrelation: '0.95' }), /from 0 to 0\.9/);
  assert.match(await refusal(review, id, { sharedControl: 'divided' }), /keep a shared control whole/);
  assert.match(await refusal(review, id, { rowCorrelation: undefined }), /drop the stored rowCorrelation/);
});

test('a study with more than 500 correlated rows is refused, and the others are pooled', async () => {
  const arms = [...Array.from({ length: 20 }, (_, at) => `Drug ${at + 1} mg`), 'Placebo'];
  const times = Array.from({ length: 26 }, (_, at) => [`${at + 1} weeks`, arms.map((_, dose) => 30 + dose)]);
  const small = trialWith({ '1 weeks': [30, 38] }, { outcome });
  const review = await extracted([trialWith(Object.fromEntries(times), { arms, outcome }), small]);
  const { studies, rows } = await pooled(review, await confirm(review, CORRELATED));
  assert.deepEqual([studies[0]!.reason, rows.length], ['tooMany', 1]);
  assert.match(studies[0]!.explanation!, /500 results that could be correlated rows, counting alternatives/);
});

test('a proposal has Peters’ test and predicts by t, and a definition without them keeps its numbers', async () => {
  const trial = (at: number) =>
    trialWith(
      { '8 weeks': [{ events: [4 + ((at * 7) % 11), 15 + at], n: 40 + 15 * at }] },
      { outcome: { format: 'events', direction: 'lower' }, study: { age: `${30 + 4 * at}` } },
    );
  const review = await extracted(Array.from({ length: 10 }, (_, at) => trial(at)));
  const id = await confirm(review);
  const byT = await pooled(review, id);
  assert.deepEqual([byT.asymmetryTest, byT.smallStudies!.cautions], ['peters', undefined]);
  assert.match(byT.methods, /Peters' test/);
  await chooseMethods(review, { ratioTest: 'egger' });
  const released = await redefine(review, id, { predictionInterval: undefined });
  assert.equal(released.asymmetryTest, 'egger');
  assert.match(released.smallStudies!.cautions!, /Egger's test can find asymmetry/);
  assert.ok(Number(released.pooled!.prediction!.upper) < Number(byT.pooled!.prediction!.upper));

  const { proposals } = await body(review.admin.get(`${review.path}/summary-of-findings`));
  await body(review.admin.post(`${review.path}/grade-tables`, { definition: proposals[0].definition }));
  const { tables } = await body(review.admin.get(`${review.path}/summary-of-findings`));
  const { numberNeeded, difference, per } = tables[0].rows[0].effects[0];
  assert.equal(Number(numberNeeded.estimate), Math.ceil(-per / difference.estimate));
  assert.ok(tables[0].rows[0].cells.some(({ lines }: { lines: string[] }) => lines.includes(numberNeeded.text)));

  const ranges = [
    { name: 'Young', to: '42' },
    { name: 'Old', from: '43' },
  ];
  const byAge = await redefine(review, id, { subgroupQuestionId: 'age', subgroups: ranges, moderators: ['$year'] });
  assert.deepEqual(
    byAge.subgroups.map(({ name, pooled }) => `${name} ${pooled!.studyCount}`),
    ['Young 4', 'Old 6'],
  );
  assert.equal(byAge.regression!.lacking.length, 10);
  assert.equal((await proposed(review)).forms[0]!.year!.id, '$year');
  assert.match(await refusal(review, id, { subgroups: [ranges[0], { name: 'Old', from: '42' }] }), /overlaps/);
  assert.match(
    await refusal(review, id, { moderators: ['$points:nos'], biasFormId: undefined }),
    /the form with the appraisal/,
  );
  assert.match(await refusal(review, id, { freemanTukey: true }), /for proportions only/);
  const young = await redefine(review, id, { onlyListedSubgroups: true, subgroups: [ranges[0]] });
  assert.match(young.predictionNote!, /too narrow/);
});

test('Freeman-Tukey is never proposed, and always has the GLMM’s result beside it', async () => {
  const questions = [ask('cases', 'integer'), ask('participants', 'integer')] as typeof TRIAL_QUESTIONS;
  const counts = [
    [40, 2000],
    [3, 150],
    [2, 70],
    [0, 40],
    [0, 25],
  ] as const;
  const review = await reviewOf(
    daemon,
    counts.map(([cases, participants]) => () => ({ cases, participants })),
    questions,
  );
  const { freemanTukey, asymmetryTest } = (await proposed(review)).proposals[0]!.definition;
  assert.deepEqual([freemanTukey, asymmetryTest], [undefined, 'none']);
  const result = await pooled(review, await confirm(review, { glmm: undefined, freemanTukey: true }));
  assert.match(result.cautions!, /Freeman-Tukey estimate for the total can mislead.*GLMM\) gives 2\.0%/);
  assert.match(result.methods, /harmonic mean of the sample sizes/);
  assert.match((await findings(review)).footnotes, /A binomial-normal model \(GLMM\) gave 2\.0%/);
});

const DOSES = ['Drug 5 mg', 'Drug 10 mg', 'Placebo'];
const EVENTS = { format: 'events', direction: 'lower' };
const bySex = (men: number[], women: number[]) => [
  { means: men, subgroup: 'Men', n: 50 },
  { means: women, subgroup: 'Women', n: 50 },
];

/** Only 10 mg and the placebo are also given by sex. */
async function withOneDoseBySex() {
  const lines = [{ means: [33, 30, 40] }, ...bySex([33, 29, 40], [33, 31, 40])];
  const trial = () => {
    const tree = trialWith({ '8 weeks': lines }, { arms: DOSES, outcome })();
    const within = (parent: Tree, name: string) => (parent[name] as { instances: Tree[] }).instances;
    const results = within(within(within(tree, 'outcome')[0]!, 'time')[0]!, 'result');
    for (const at of [6, 3]) results.splice(at, 1);
    return tree;
  };
  const review = await extracted([trial, trialWith({ '8 weeks': [31, 38] }, { outcome })]);
  return pooled(review, await confirm(review, { ...CORRELATED, subgroupsWithin: 'participants' }));
}

test('a control counts once, although one dose has it whole and another by sex', async () => {
  assert.equal((await withOneDoseBySex()).pooled!.participants, '500');
});

test('a row is named for its dose, although the other dose is in another subgroup', async () => {
  const { rows } = await withOneDoseBySex();
  const names = rows.map(({ label }) => label.slice(9));
  assert.deepEqual(names.sort(), ['', 'Drug 10 mg', 'Drug 10 mg', 'Drug 5 mg']);
});

test('an amendment compares the tests of asymmetry that are in effect', async () => {
  const review = await gradedReview(daemon);
  const [{ id }] = (await body(review.admin.get(`${review.path}/analyses`))).items;
  const amendments = async () => JSON.stringify((await body(review.admin.get(`${review.path}/protocol`))).amendments);
  await chooseMethods(review, { ratioTest: 'peters' });
  await markProtocol(review);
  await redefine(review, id, { asymmetryTest: 'peters' });
  assert.doesNotMatch(await amendments(), /Test of asymmetry/);
  await redefine(review, id, { asymmetryTest: 'egger' });
  assert.match(await amendments(), /"before":"Test of asymmetry: Peters'"/);
  assert.match(await amendments(), /"after":"Test of asymmetry: Egger's"/);
});

test('a definition that names no test of asymmetry gets none from a withdrawn choice', async () => {
  const review = await extracted([trialWith({ '8 weeks': [{ events: [4, 15] }] }, { outcome: EVENTS })]);
  const id = await confirm(review, { asymmetryTest: undefined });
  await chooseMethods(review, { ratioTest: 'egger' });
  await chooseMethods(review, { ratioTest: undefined });
  assert.equal((await pooled(review, id)).analysis.definition.asymmetryTest, undefined);
});

test('the summary of findings concludes nothing from an unreliable interval', async () => {
  const trial = (at: number) =>
    trialWith({ '8 weeks': [{ events: [10 + at, 12 + 2 * at, 30 + at] }] }, { arms: DOSES, outcome: EVENTS });
  const review = await extracted([0, 1, 3].map(trial));
  await confirm(review, CORRELATED);
  const { row, footnotes } = await findings(review);
  assert.match(footnotes, /interval for this outcome has fewer than 4 degrees of freedom/);
  assert.equal(Math.round(row.effects[0].comparator), Math.round((row.effects[0].per * 94) / 300));
  assert.deepEqual([row.effects[0].numberNeeded, row.sizedSuggestions ?? []], [undefined, []]);
  assert.equal(row.suggestions.length, 4);
  for (const { statement } of row.suggestions) assert.match(statement, /allows no conclusion|is very uncertain/);
});

test('a control with a risk at each time gives no assumed risk', async () => {
  const trial = (at: number) =>
    trialWith(
      { '4 weeks': [{ events: [5 + at, 20] }], '8 weeks': [{ events: [10 + at, 30 + at] }] },
      { outcome: EVENTS },
    );
  const review = await extracted([0, 1, 3].map(trial));
  await confirm(review, CORRELATED);
  const { row, footnotes } = await findings(review);
  assert.deepEqual(row.effects ?? [], []);
  assert.match(row.request, /State an assumed risk/);
  assert.match(footnotes, /a study gives several risks/);
});

test('the total, not a subtotal, decides what the prediction interval is said to count', async () => {
  const trial = (at: number) =>
    trialWith({ '8 weeks': bySex([30 + at, 38], [25 + 2 * at, 38]) }, { outcome, study: { age: at ? '50' : '30' } });
  const review = await extracted([0, 2, 5, -3, 7, 1].map(trial));
  const levels = { threeLevel: true, experimentsApart: true, subgroupsWithin: undefined, subgroupQuestionId: 'age' };
  assert.match((await pooled(review, await confirm(review, levels))).methods, /fewer than the number of studies/);
});

test('subgroups are said to have too few studies for a test only if they have', async () => {
  const trial = (at: number, age?: string) =>
    trialWith({ '4 weeks': [30 + at, 40], '8 weeks': [28 + 2 * at, 40] }, { outcome, study: age ? { age } : {} });
  const methodsOf = async (trials: (() => Tree)[]) => {
    const review = await extracted(trials);
    return (await pooled(review, await confirm(review, { ...CORRELATED, subgroupQuestionId: 'age' }))).methods;
  };
  assert.doesNotMatch(await methodsOf([trial(0, '50'), trial(1, '50'), trial(2), trial(3)]), /subgroups have too few/);
  assert.match(await methodsOf([trial(0, '50'), trial(1, '60')]), /subgroups have too few studies/);
  assert.match(await methodsOf(Array.from({ length: 31 }, (_, at) => trial(at, `${20 + at}`))), /too many subgroups/);
});

test('a new subgroup analysis predicts as its main one, and the paper prints their total once', async () => {
  const trial = (at: number) =>
    trialWith({ '8 weeks': [22 + 3 * at, 40] }, { outcome, study: { age: at % 2 ? '50' : '30' } });
  const review = await extracted([0, 1, 2, 3, 4, 5].map(trial));
  const main = await pooled(review, await confirm(review));
  const members = { name: 'By age', role: 'subgroup', subgroupQuestionId: 'age', predictionInterval: undefined };
  const definition = { ...main.analysis.definition, ...members };
  const { id } = await body(review.admin.post(`${review.path}/analyses`, { definition }));
  assert.deepEqual((await pooled(review, id)).pooled!.prediction, main.pooled!.prediction);

  const stored = await redefine(review, id, { predictionInterval: undefined });
  assert.notDeepEqual(stored.pooled!.prediction, main.pooled!.prediction);
  const manuscript = (await review.admin.get(`${review.path}/exports/manuscript.md`)).text;
  assert.equal(manuscript.match(/prediction interval was/g)!.length, 1);
});

test('a GLMM takes the interval that is chosen for the review, and stays a GLMM', async () => {
  const questions = [ask('cases', 'integer'), ask('participants', 'integer')] as typeof TRIAL_QUESTIONS;
  const studies = [4, 9, 2].map((cases) => () => ({ cases, participants: 90 }));
  const review = await reviewOf(daemon, studies, questions);
  const id = await confirm(review);
  const after = async (...choice: [Parameters<typeof chooseMethods>[1], boolean?]) => {
    await chooseMethods(review, ...choice);
    const { glmm = false, hartungKnapp = false } = (await pooled(review, id)).analysis.definition;
    return { glmm, hartungKnapp };
  };
  assert.deepEqual(await after({ hartungKnapp: true }), { glmm: true, hartungKnapp: true });
  assert.deepEqual(await after({ hartungKnapp: false }, true), { glmm: true, hartungKnapp: false });
  assert.deepEqual(await after({ model: 'derSimonianLaird', hartungKnapp: true }), { glmm: true, hartungKnapp: true });
  assert.deepEqual(await after({ hartungKnapp: false }), { glmm: true, hartungKnapp: false });
  assert.deepEqual(await after({}, true), { glmm: false, hartungKnapp: false });
});
