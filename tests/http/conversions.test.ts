// Conversions by the lead's choice, from final answers to the plot, the manuscript and a version's changes.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Amending } from './support/amending.js';
import { confirm, pooled, proposed } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import {
  atWeek8,
  CONVERSION_QUESTIONS,
  mean,
  median,
  MEDIANS,
  REPORTED,
  RESPONDERS,
  trial,
  trialOf,
} from './support/conversions.js';
import { Daemon } from './support/daemon.js';
import { summaryOf } from './support/grade.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { ask, choice, reviewOf } from './support/outcome-form.js';
import { cells, exported, type Tree } from './support/results.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';

type Result = Schemas['AnalysisResult'];

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const extracted = (...studies: (() => Tree)[]) => reviewOf(daemon, studies, CONVERSION_QUESTIONS);
const analysed = async (review: Review, changes: object = {}) =>
  pooled(review, await confirm(review, { measure: 'MD', times: ['8 weeks'], ...changes }));
const update = (review: Review, { analysis }: Result, changes: object, clear?: string[]) =>
  review.admin.post(`${review.path}/analyses/${analysis.id}`, {
    baseVersion: analysis.version,
    definition: { ...analysis.definition, ...changes },
    clear,
  });

async function edited(review: Review, result: Result, changes: object, clear?: string[]): Promise<Result> {
  await body(update(review, result, changes, clear));
  return pooled(review, result.analysis.id);
}

const fixed = (number?: string) => Number(number).toFixed(4);
const reasons = ({ studies }: Result) => studies.map(({ reason }) => reason ?? 'pooled');
const offers = ({ studies }: Result) => studies.map(({ offeredConversions = [] }) => offeredConversions.join());
const marks = ({ rows }: Result) => rows.map(({ conversions = [] }) => conversions.join());
const get = (review: Review, path: string) => review.admin.get(`${review.path}/${path}`);

test('medians are offered, converted only by choice, marked and cited, beside the result without them', async () => {
  const review = await extracted(...REPORTED, MEDIANS);
  const listed = await analysed(review);
  assert.deepEqual(reasons(listed), ['pooled', 'pooled', 'otherMeasure']);
  assert.deepEqual(offers(listed), ['', '', 'medians']);
  assert.equal(listed.withoutConverted, undefined);
  const effects = await exported(review, 'effects.csv');
  const version = await body(review.admin.post(`${review.path}/versions`, { name: 'First' }));

  const result = await edited(review, listed, { conversions: { medians: true } });
  const { intervention, sources } = result.rows[2]!;
  assert.deepEqual(marks(result), ['', '', 'medians']);
  assert.deepEqual([fixed(intervention!.mean), fixed(intervention!.sd)], ['5.7078', '4.5798']);
  const entered = sources.find(({ part }) => part === 'intervention')!.numbers.map(({ value }) => value);
  assert.deepEqual(entered, ['5', '50', '3', '9']);
  assert.deepEqual(result.withoutConverted, listed.pooled);
  assert.equal(await exported(review, 'effects.csv'), effects);
  assert.deepEqual((await body(get(review, 'results-not-pooled'))).results, []);

  const without = /Without converted results, the estimate is −2\.\d\d \(95% CI −4\.\d\d to −0\.\d\d; 2 studies\)/;
  assert.match(result.cautions!, without);
  assert.match(result.forestSvg, /S2 n\.d\. ≈/);
  assert.match(result.forestSvg, /Mean and SD estimated from a median/);
  const files = `analyses/${result.analysis.id}/exports`;
  assert.deepEqual(cells((await get(review, `${files}/rows.csv`)).text, 'type', 'conversions'), [
    'row|',
    'row|',
    'row|medians',
    'note|',
  ]);
  assert.match((await get(review, `${files}/metafor.R`)).text, /subset\(total, !converted\)/);

  const manuscript = await manuscriptOf(review);
  assert.match(textOf(manuscript, 'analysis-'), without);
  assert.match(textOf(manuscript), /we estimated the mean by the method of Luo/);
  const cited = manuscript.references.map(({ doi }) => doi);
  assert.ok(cited.includes('10.1177/0962280216669183') && cited.includes('10.1186/1471-2288-14-135'));
  assert.ok(!cited.includes('10.1002/jrsm.1429'));

  const changes: Schemas['ReviewChanges'] = await body(get(review, `versions/${version.id}/changes`));
  assert.match(changes.analyses[0]!.after!.text, /3 studies\), or −2\.\d\d .*2 studies\) without converted results$/);
  const saved = await body(review.admin.post(`${review.path}/versions`, { name: 'Second' }));
  const since: Schemas['ReviewChanges'] = await body(get(review, `versions/${saved.id}/changes`));
  assert.equal(since.analyses[0]!.before!.text, changes.analyses[0]!.after!.text);
  const page = (await get(review, `versions/${saved.id}/review.html`)).text;
  assert.match(page, /without converted results/);
  assert.match(page, /mean 5\.7078 \(calculated\)/);
});

test('medians on the analysis’s own scale give its direction, as means do', async () => {
  const opposite = trialOf([atWeek8([mean(8, 4), mean(6, 4)], { scale: 'KOOS', direction: 'higher' })]);
  const review = await extracted(opposite, MEDIANS);
  const changes = { measure: 'SMD', unit: 'VAS', better: undefined, conversions: { medians: true } };
  const { better, rows } = await analysed(review, changes);
  assert.equal(better, 'lower');
  assert.deepEqual(
    rows.map(({ reversed }) => Boolean(reversed)),
    [true, false],
  );
});

test('means at a later time are preferred to medians at the first', async () => {
  const times = { '8 weeks': [median(5, 3, 9), median(9, 7, 11)], '12 weeks': [mean(1, 4), mean(8, 4)] };
  const review = await extracted(...REPORTED, trialOf([{ times }]));
  const result = await analysed(review, { times: ['8 weeks', '12 weeks'], conversions: { medians: true } });
  assert.deepEqual(marks(result), ['', '', '']);
  assert.equal(fixed(result.rows[2]!.estimate), '-7.0000');
});

test('impossible numbers are named and not converted', async () => {
  const review = await extracted(
    ...REPORTED,
    trial(median(10, 3, 9), median(9, 7, 11)),
    trial(mean(6, undefined, { pValue: '1.5' }), mean(8)),
    trial(mean(6, undefined, { pValue: '0.03' }), mean(8, undefined, { pValue: '0.3' })),
  );
  const result = await analysed(review, { conversions: { medians: true, tests: true, otherStudies: true } });
  assert.deepEqual(reasons(result), ['pooled', 'pooled', 'unusable', 'unusable', 'unusable']);
  assert.deepEqual(
    result.studies.slice(2).map(({ explanation }) => explanation!.replace(/ in (Drug|Placebo):/, ':')),
    [
      'Not converted: the median is outside its quartiles.',
      'Not converted: the p value is not between 0 and 1.',
      'Not converted: the two arms have different p or t values.',
    ],
  );
  assert.match(result.studies[2]!.explanation!, /in Drug/);
});

test('a missing SD comes from the study’s own test before it comes from studies on the same scale', async () => {
  const review = await extracted(
    ...REPORTED,
    trial(mean(6, undefined, { tValue: '2.5' }), mean(8)),
    trial(mean(6), mean(8)),
    trialOf([atWeek8([mean(60), mean(80)], { scale: 'mm', direction: 'lower' })]),
  );
  const listed = await analysed(review);
  assert.deepEqual(offers(listed), ['', '', 'tests,otherStudies', 'otherStudies', '']);

  const result = await edited(review, listed, { conversions: { tests: true, otherStudies: true } });
  assert.deepEqual(marks(result), ['', '', 'tests', 'otherStudies']);
  assert.equal(fixed(result.rows[2]!.comparator!.sd), '4.0000');
  assert.equal(fixed(result.rows[3]!.comparator!.sd), Math.sqrt((16 + 36) / 2).toFixed(4));
  assert.equal(result.studies[3]!.explanation, 'SD taken from 2 other studies.');
  assert.match(result.studies[4]!.explanation!, /no other study gives one for this scale/);
});

test('an estimate takes its standard error from its p value', async () => {
  const review = await extracted(
    ...REPORTED,
    trialOf([atWeek8([{ estimate: '2', pValue: '0.03' }], { estimateType: 'MD' })]),
  );
  const listed = await analysed(review);
  assert.deepEqual(offers(listed), ['', '', 'tests']);
  assert.match((await body(get(review, 'results-not-pooled'))).results[0].result, /MD 2 \(p = 0\.03\)/);
  const { interval } = (await edited(review, listed, { conversions: { tests: true } })).rows[2]!;
  assert.equal((((Number(interval!.upper) - 2) / 1.959964) ** 2).toFixed(4), '0.8494');
});

test('a p value against the control gives no SD for a comparison of two drugs', async () => {
  const rows = [mean(5, undefined, { pValue: '0.01' }), mean(6), mean(8)];
  const review = await extracted(...REPORTED, trialOf([atWeek8(rows)], ['Drug', 'Other', 'Placebo']));
  const result = await analysed(review, { conversions: { tests: true } });
  assert.deepEqual(marks(result), ['', '', 'tests']);
  const other = (await proposed(review)).sorting.interventions.find(({ name }) => name === 'Other')!;
  assert.equal(reasons(await edited(review, result, { comparatorId: other.id }))[2], 'unusable');
});

test('changes are calculated with the stated correlation, for both arms or for neither', async () => {
  const times = (...baseline: Tree[]) => ({ Baseline: baseline, '8 weeks': [mean(30, 12), mean(36, 12)] });
  const review = await extracted(
    trialOf([{ times: times(mean(40, 10), mean(41, 10)) }]),
    trialOf([{ times: times(mean(40, 10)) }]),
  );
  const listed = await analysed(review, { measure: 'SMD', score: 'change' });
  assert.deepEqual(offers(listed), ['changeCorrelation', '']);

  const result = await edited(review, listed, { conversions: { changeCorrelation: '0.5' } });
  const { intervention, comparator, change, sources } = result.rows[0]!;
  assert.deepEqual(reasons(result), ['pooled', 'otherScore']);
  assert.deepEqual([intervention!.mean, comparator!.mean, fixed(comparator!.sd)], ['-10', '-5', '11.1355']);
  assert.ok(change);
  assert.equal(sources.length, 4);
  assert.match(result.methods, /assuming a correlation of 0\.5/);
  assert.equal(result.cautions, 'The only result is converted.');

  const mixed = await edited(review, result, { measure: 'MD' });
  assert.deepEqual(marks(mixed), ['changeCorrelation', '']);
  assert.equal(mixed.rows[1]!.estimate, '-6');
});

test('the sources of a change’s SD name no time that is not stated', async () => {
  const times = { Baseline: [mean(40, 10), mean(41, 10)], 'Not specified': [mean(30, 12), mean(36, 12)] };
  const changes = {
    outcome: { outcome: 'Change', score: 'change' },
    times: { 'Not specified': [mean(-10), mean(-5)] },
  };
  const review = await extracted(trialOf([{ times }, changes]));
  const conversions = { changeCorrelation: '0.5' };
  const { rows } = await analysed(review, { score: 'change', times: ['Not specified'], conversions });
  const finals = rows[0]!.sources.filter(({ result }) => result === 'Pain, Not specified');
  assert.deepEqual(
    finals.map(({ shownAs }) => shownAs),
    ['Pain', 'Pain'],
  );
});

test('studies that lack their baselines are one finding', async () => {
  const trialWithout = () => trialOf([{ times: { '8 weeks': [mean(30, 12), mean(36, 12)] } }]);
  const review = await extracted(trialWithout(), trialWithout());
  await analysed(review, { measure: 'SMD', score: 'change', conversions: { changeCorrelation: '0.5' } });
  const { findings }: Schemas['ReviewChecks'] = await body(get(review, 'checks'));
  assert.deepEqual(
    findings.filter(({ cause }) => cause === 'otherScore').map(({ studies }) => studies.length),
    [2],
  );
});

test('a disputed baseline marks the change that was calculated from it', async () => {
  const made = await Amending.of(daemon, 2, 'Baseline');
  const final = { measure: 'MD', times: ['12 weeks'] };
  const change = { ...final, name: 'Change', score: 'change', conversions: { changeCorrelation: '0.5' } };
  const analyses = await made.analyse(final, change);
  const plots = () => Promise.all(analyses.map((id) => made.plotted(id)));
  assert.deepEqual(marks(await pooled(made.review, analyses[1]!)), ['changeCorrelation', 'changeCorrelation']);
  await made.change('mean', '30', '31');
  assert.deepEqual(await plots(), ['disputed', 'disputed']);
  assert.deepEqual(marks(await pooled(made.review, analyses[1]!)), ['changeCorrelation', 'changeCorrelation']);
});

test('one sign does not serve two converted outcomes of a study', async () => {
  const counts = [4, 9].map((events) => ({ events, participants: 50 }));
  const both = (pain: Tree, relief: Tree) =>
    trialOf([atWeek8(counts, pain), atWeek8(counts, { outcome: 'Relief', ...relief })]);
  const questions = CONVERSION_QUESTIONS.filter(({ id }) => id !== 'listed');
  const unlisted = (study: () => Tree) => (): Tree =>
    JSON.parse(JSON.stringify(study()).replaceAll('"listed":"pain",', ''));
  const studies = [REPORTED[0]!, both({}, {}), both({ direction: 'lower' }, { direction: 'higher' })];
  const review = await reviewOf(daemon, studies.map(unlisted), questions);
  const signs = review.studies.slice(1).map((studyId) => ({ studyId, reversed: false }));
  const apart = await analysed(review, {
    measure: 'SMD',
    better: 'lower',
    outcomes: ['Pain', 'Relief'],
    subgroupsWithin: 'outcome',
    conversions: { otherMeasures: true, signs },
  });
  assert.deepEqual(reasons(apart), ['pooled', 'unknownSign', 'pooled']);
  assert.match(apart.studies[1]!.explanation!, /several converted outcomes, which may run opposite ways/);
  const answered = apart.rows.filter(({ studyId }) => studyId === review.studies[2]);
  assert.deepEqual(answered.map(({ subgroup, reversed }) => `${subgroup} ${Boolean(reversed)}`).sort(), [
    'Pain false',
    'Relief true',
  ]);

  const rivals = await edited(review, apart, { subgroupsWithin: undefined }, ['subgroupsWithin']);
  const choices = [{ studyId: review.studies[1], results: [rivals.studies[1]!.options![0]] }];
  const { reason, needsAttention, explanation } = (await edited(review, rivals, { choices })).studies[1]!;
  assert.deepEqual([reason, needsAttention], [undefined, true]);
  assert.match(explanation!, /Check that its sign is that of/);
});

test('counts join an SMD once somebody has said which way they run, and never displace means', async () => {
  const counts = [
    { events: 4, participants: 50 },
    { events: 9, participants: 50 },
  ];
  const both = trialOf([atWeek8([mean(6, 4), mean(8, 4)]), atWeek8(counts, { outcome: 'Pain relief' })]);
  const stated = trialOf([atWeek8(counts, { direction: 'higher' })]);
  const review = await extracted(...REPORTED, RESPONDERS, both, stated);
  const listed = await analysed(review, { measure: 'SMD' });
  assert.deepEqual(offers(listed), ['', '', 'otherMeasures', '', 'otherMeasures']);

  const waiting = await edited(review, listed, { conversions: { otherMeasures: true } });
  assert.deepEqual(reasons(waiting), ['pooled', 'pooled', 'unknownSign', 'pooled', 'pooled']);
  assert.deepEqual(waiting.studies[2]!.obstacles, [{ reason: 'unknownSign', name: 'more events' }]);
  assert.deepEqual(marks(waiting), ['', '', '', 'otherMeasures']);
  assert.ok(waiting.rows[3]!.reversed);

  const signs = [{ studyId: listed.studies[2]!.id, reversed: false }];
  const result = await edited(review, waiting, { conversions: { otherMeasures: true, signs } });
  assert.equal(fixed(result.rows[2]!.estimate), '-0.5175');
  assert.equal(result.studies[2]!.explanation, 'Converted from its odds ratio of 0.391.');
  assert.doesNotMatch(result.forestSvg, /From an estimate and its precision/);
  assert.deepEqual(result.withoutConverted, listed.pooled);
});

test('an SMD is called Hedges’ g only if some row is one', async () => {
  const review = await extracted(RESPONDERS, RESPONDERS, ...REPORTED);
  const conversions = { otherMeasures: true, signs: [{ reversed: false }] };
  const mixed = await analysed(review, { measure: 'SMD', outcomes: ['Pain'], conversions });
  assert.match(mixed.methods, /Hedges' g/);
  assert.match(textOf(await manuscriptOf(review), 'measures'), /\(Hedges' g where calculated from means\)/);

  const exclusions = mixed.studies.slice(2).map(({ id }) => ({ studyId: id, reason: 'Means' }));
  const converted = await edited(review, mixed, { exclusions });
  assert.deepEqual(marks(converted), ['otherMeasures', 'otherMeasures']);
  assert.doesNotMatch(converted.methods, /Hedges' g/);
  assert.doesNotMatch(textOf(await manuscriptOf(review), 'measures'), /Hedges' g/);
});

test('the summary of findings says that a converted cluster trial counts with its effective size', async () => {
  const questions = [
    choice('design', undefined, 'parallel', 'cluster'),
    ...['clusterSize', 'icc'].map((id) => ask(id, 'decimal')),
    ...CONVERSION_QUESTIONS.filter(({ id }) => id !== 'design'),
  ] as Schemas['QuestionInput'][];
  const clustered = () => ({ ...RESPONDERS(), design: 'cluster', clusterSize: '11', icc: '0.1' });
  const review = await reviewOf(daemon, [...REPORTED, clustered], questions);
  const conversions = { otherMeasures: true, signs: [{ reversed: false }] };
  const { rows } = await analysed(review, { measure: 'SMD', conversions });
  assert.equal(rows[2]!.intervention!.n, '61.5');
  const { definition } = (await summaryOf(review)).proposals[0]!;
  await body(review.admin.post(`${review.path}/grade-tables`, { definition }));
  assert.match(JSON.stringify(await summaryOf(review)), /Cluster trials count with their effective sample size/);
});

async function footnotesWithMedians(...studies: (() => Tree)[]): Promise<string> {
  const review = await extracted(...studies);
  await analysed(review, { conversions: { medians: true } });
  const { definition } = (await summaryOf(review)).proposals[0]!;
  await body(review.admin.post(`${review.path}/grade-tables`, { definition }));
  return (await summaryOf(review)).tables[0]!.footnotes.map(({ text }) => text).join('\n');
}

test('the summary of findings gives the result without converted results', async () => {
  assert.match(
    await footnotesWithMedians(...REPORTED, MEDIANS),
    /This includes 1 converted result\. Without it: MD −2\.\d\d \(−4\.\d\d to −0\.\d\d\), from 2 studies\./,
  );
  assert.doesNotMatch(await footnotesWithMedians(...REPORTED), /converted/);
});

test('the table of characteristics gives the n of arms without an SD', async () => {
  const review = await extracted(trial(mean(6), mean(8, undefined, { participants: 48 })));
  assert.match(textOf(await manuscriptOf(review), 'characteristics'), /Drug \(n = 50\); Placebo \(n = 48\)/);
});

test('other ratios are pooled under a stated assumption', async () => {
  const ratio = (estimateType: string) =>
    trialOf([atWeek8([{ estimate: '2', ciLower: '1', ciUpper: '4' }], { estimateType })]);
  const review = await extracted(RESPONDERS, ratio('OR'), ratio('HR'));
  const listed = await analysed(review, { measure: 'RR' });
  assert.deepEqual(offers(listed), ['', 'otherRatios', 'otherRatios']);
  const converted = ({ rows }: Result) => rows.slice(1).map(({ estimate }) => fixed(estimate));

  const rare = await edited(review, listed, { conversions: { otherRatios: true } });
  assert.deepEqual(converted(rare), ['2.0000', '2.0000']);
  assert.match(rare.methods, /on the assumption that the event is rare/);

  const common = await edited(review, rare, { conversions: { otherRatios: true, comparatorRisk: '0.2' } });
  assert.deepEqual(converted(common), ['1.6667', '1.8000']);
  assert.match(common.methods, /assuming a risk of 20% with the comparator/);
});

test('counts join a hazard ratio as a risk ratio, but those of a case-control study as an odds ratio', async () => {
  const questions = CONVERSION_QUESTIONS.map((question) =>
    question.id === 'design' ? choice('design', undefined, 'cohort', 'caseControl') : question,
  );
  const counts = trial({ events: 50, participants: 100 }, { events: 20, participants: 100 });
  const studies = ['cohort', 'caseControl'].map((design) => () => ({ ...counts(), design }));
  const review = await reviewOf(daemon, studies, questions);
  const { rows } = await analysed(review, { measure: 'HR', conversions: { otherRatios: true } });
  assert.deepEqual(
    rows.map(({ estimate }) => fixed(estimate)),
    ['2.5000', '4.0000'],
  );
});

test('one arm’s change is not paired with the other’s final score', async () => {
  const review = await extracted(
    trialOf([atWeek8([mean(-2, 4)], { score: 'change' }), atWeek8([{}, mean(8, 4)], { score: 'final' })]),
  );
  assert.deepEqual(cells(await exported(review, 'effects.csv'), 'treatment'), []);
  const leftOut = cells(await exported(review, 'left-out.csv'), 'arm', 'reason');
  assert.ok(leftOut.includes('Drug|noControlResult') && leftOut.includes('Placebo|notCompared'), leftOut.join());
});

test('a window that starts at 0 takes no baseline', async () => {
  const baselines = ['Baseline', 'Week 0'].map((time) => trialOf([{ times: { [time]: [mean(8, 4), mean(8, 4)] } }]));
  const review = await extracted(...REPORTED, ...baselines);
  const result = await analysed(review, { times: [], window: { from: '0 weeks', to: '12 weeks' } });
  assert.deepEqual(reasons(result), ['pooled', 'pooled', 'outsideWindow', 'outsideWindow']);
});

test('the means of one group are pooled without a comparator, and reach the summary of findings', async () => {
  const review = await extracted(...REPORTED, trialOf([atWeek8([median(5, 3, 9)])], ['Drug']));
  const listed = await analysed(review, { singleMean: true, comparatorId: undefined });
  assert.deepEqual(offers(listed), ['', '', 'medians']);
  const result = await edited(review, listed, { conversions: { medians: true } });
  assert.deepEqual(
    result.rows.map(({ estimate, comparator }) => [fixed(estimate), comparator]),
    [
      ['6.0000', undefined],
      ['5.0000', undefined],
      ['5.7078', undefined],
    ],
  );
  assert.deepEqual([result.measureName, result.testsEffect], ['Mean', false]);
  assert.doesNotMatch(result.forestSvg + result.methods, /Favours|versus/);
  assert.doesNotMatch(textOf(await manuscriptOf(review), 'analysis-'), /favour|versus/);
  assert.match(textOf(await manuscriptOf(review)), /Drug, without a comparator/);

  const rows = [{ id: 'pain', outcome: 'Pain', analysisId: result.analysis.id }];
  const definition = { interventionId: result.analysis.definition.interventionId, rows };
  await body(review.admin.post(`${review.path}/grade-tables`, { definition }));
  const [table] = (await summaryOf(review)).tables;
  assert.deepEqual(table!.rows[0]!.cells[2]!.lines, ['Mean 5.70', '(4.95 to 6.44)', 'VAS']);
  assert.doesNotMatch(table!.columns.join(), /comparator|Difference/);
});

test('impossible settings are refused, and a client that knows no conversions does not drop them', async () => {
  const review = await extracted(...REPORTED, MEDIANS);
  const result = await analysed(review, { conversions: { medians: true } });
  const refused = async (changes: object, clear?: string[]) =>
    (await update(review, result, changes, clear)).json.errors.map(({ pointer }: any) => pointer);
  const at = (member: string) => [`/definition/${member}`];
  for (const changeCorrelation of ['1', '-1', '0,5', 'high'])
    assert.deepEqual(await refused({ conversions: { changeCorrelation } }), at('conversions/changeCorrelation'));
  for (const conversions of [{ otherRatios: true, comparatorRisk: '20' }, { comparatorRisk: '0.2' }])
    assert.deepEqual(await refused({ conversions }), at('conversions/comparatorRisk'));
  const signs = [{ reversed: true }, { reversed: false }];
  assert.deepEqual(await refused({ conversions: { signs } }), at('conversions/signs/1'));
  assert.deepEqual(await refused({ singleMean: true }), at('comparatorId'));
  assert.deepEqual(
    await refused({ singleMean: true, comparatorId: undefined, measure: 'SMD' }, ['comparatorId']),
    at('singleMean'),
  );
  assert.deepEqual(await refused({ conversions: undefined }), at('conversions'));
});
