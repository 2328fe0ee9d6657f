// Every final result is pooled or listed, and estimates keep their n and their covariates.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { changed, confirm, pooled, proposed } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { ctl, dataOf } from './support/integrity.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { ADJUSTED, COHORTS, counts, CRUDE, ESTIMATE_QUESTIONS, estimates, study } from './support/observational.js';
import { ask, reviewOf } from './support/outcome-form.js';
import { cells, exported, type Tree } from './support/results.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';

type Result = Schemas['AnalysisResult'];

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const OLD_QUESTIONS = ESTIMATE_QUESTIONS.filter(({ id }) => id !== 'adjustedFor');
const extracted = (...studies: (() => Tree)[]) => reviewOf(daemon, studies, ESTIMATE_QUESTIONS);
const reasons = ({ studies }: Result) => studies.map(({ reason }) => reason ?? 'pooled');
const effects = ({ rows }: Result) => rows.map(({ estimate }) => Number(estimate).toFixed(2));
const analysed = async (review: Review, changes: object = {}) =>
  pooled(review, await confirm(review, { outcomes: ['Stroke'], times: ['1 year'], measure: 'OR', ...changes }));

const listed = async (review: Review): Promise<Schemas['ResultNotPooled'][]> =>
  (await body(review.admin.get(`${review.path}/results-not-pooled`))).results;
const lines = async (review: Review) =>
  (await listed(review)).map(({ label, result, n, reason }) => [label.slice(0, 2), result, n, reason].join('|'));

async function edited(review: Review, { analysis }: Result, changes: object): Promise<Result> {
  const request = { baseVersion: analysis.version, ...changed(analysis.definition, changes) };
  await body(review.admin.post(`${review.path}/analyses/${analysis.id}`, request));
  return pooled(review, analysis.id);
}

const chosen = (review: Review, result: Result, ...results: string[]) =>
  edited(review, result, { choices: [{ studyId: result.studies[0]!.id, results }] });

const doubted = async (review: Review): Promise<string[]> =>
  (await body(review.admin.get(`${review.path}/checks`))).findings.flatMap((finding: Schemas['ReviewFinding']) =>
    finding.kind === 'analysis' ? finding.studies.map(({ label }) => label.slice(0, 2)) : [],
  );

test('cohorts with a hazard ratio and a risk ratio are printed beside the pooled odds ratios', async () => {
  const review = await extracted(...COHORTS);
  const result = await analysed(review);
  assert.deepEqual(reasons(result), ['pooled', 'pooled', 'otherMeasure', 'otherMeasure']);
  assert.deepEqual(await lines(review), [
    'S2|Drug v Placebo: HR 1.02 (95% CI 0.95 to 1.10)|48000|otherMeasure',
    'S3|Drug v Placebo: RR 0.99 (95% CI 0.90 to 1.09)|31000|otherMeasure',
  ]);
  assert.equal((await listed(review))[0]!.analysisId, result.analysis.id);

  const manuscript = await manuscriptOf(review);
  const table = textOf(manuscript, 'not-pooled');
  const number = /^(Table \d+) gives 2 results that were not pooled/.exec(table)![1];
  assert.match(
    table,
    /S2.* \| Stroke, 1 year \| Drug v Placebo: HR 1\.02 \(95% CI 0\.95 to 1\.10\) \| 48,000 \| age, smoking \| Does not give the odds ratio that is pooled\./,
  );
  assert.ok(
    textOf(manuscript, 'analysis-').includes(`Eligible results from 2 other studies were not pooled (${number}).`),
  );

  const csv = (await review.admin.get(`${review.path}/exports/not-pooled.csv`)).text;
  assert.deepEqual(cells(csv, 'design', 'n', 'adjusted_for'), ['cohort|48000|age, smoking', 'cohort|31000|age']);
  const token = `${dataOf(daemon)}/token`;
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  const where = ['--token-file', token, '--server', daemon.api, '--project', review.project];
  assert.equal(ctl(['export', 'not-pooled', ...where]), csv);
  assert.match((await review.admin.get(`${review.path}/exports/paper.zip`)).text, /for-R\/not-pooled\.csv/);
  assert.match((await review.admin.get(`${review.path}/exports/review.html`)).text, /HR 1\.02 \(95% CI 0\.95/);

  await analysed(review, { name: 'Hazards', measure: 'HR' });
  assert.deepEqual(await lines(review), ['S3|Drug v Placebo: RR 0.99 (95% CI 0.90 to 1.09)|31000|otherMeasure']);
});

test('an analysis of estimates has the sum of their n, unless one lacks it', async () => {
  const review = await extracted(COHORTS[0]!, COHORTS[1]!, study('caseControl', counts([30, 100], [20, 100])));
  const result = await analysed(review);
  assert.match(result.forestSvg, /The total has 3,700 /);
  assert.match(textOf(await manuscriptOf(review), 'analysis-'), /In 3 studies \(n = 3,700\), /);
  assert.equal(textOf(await manuscriptOf(review), 'not-pooled'), '');

  const { participants: _, ...unsized } = CRUDE;
  const other = await extracted(COHORTS[0]!, study('cohort', estimates('OR', unsized)));
  assert.doesNotMatch((await analysed(other)).forestSvg, /The total has/);
  assert.match(textOf(await manuscriptOf(other), 'analysis-'), /In 2 studies, /);
});

test('a review without analyses prints every result as it was entered', async () => {
  const median = (value: string) => ({ median: value, q1: '2', q3: '9.50', participants: 20 });
  const mean = (value: string) => ({ mean: value, se: '0.40', participants: 30 });
  const review = await extracted(
    study('parallel', [{ outcome: 'Stay', scale: 'days' }, median('4'), median('6')], counts([3, 50], [7, 52])),
    study('parallel', [{ outcome: 'Stay' }, mean('5.10'), mean('6.0')]),
  );
  assert.deepEqual(await lines(review), [
    'S0|Drug: median 4 (IQR 2 to 9.50; n = 20); Placebo: median 6 (IQR 2 to 9.50; n = 20)|40|noAnalysis',
    'S1|Drug: mean 5.10 (SE 0.40; n = 30); Placebo: mean 6.0 (SE 0.40; n = 30)|60|noAnalysis',
    'S0|Drug: 3/50; Placebo: 7/52|102|noAnalysis',
  ]);
  const text = textOf(await manuscriptOf(review), 'not-pooled');
  assert.match(text, /gives 3 results as reported\. Nothing was pooled\./);
  assert.match(text, /Stay \(days\), 1 year \| Drug: median 4/);
});

test('the time series of different subgroups do not share a row', async () => {
  const questions = [
    ...ESTIMATE_QUESTIONS.filter(({ id }) => id !== 'se'),
    ask('se', 'series', 'result'),
    ask('subgroup', 'text', 'result'),
  ] as Schemas['QuestionInput'][];
  const series = (subgroup: string, average: string) => ({
    subgroup,
    participants: 10,
    se: [{ time: '7', average, error: '1' }],
  });
  const tables = [study('parallel', [{ outcome: 'Weight' }, series('Men', '80'), series('Women', '60')])];
  const rows = await listed(await reviewOf(daemon, tables, questions));
  assert.deepEqual(
    rows.map(({ subgroup, result }) => `${subgroup}|${result}`),
    ['Men|Drug: mean 80 (SE 1; n = 10)', 'Women|Placebo: mean 60 (SE 1; n = 10)'],
  );
});

test('each result that an analysis lacks has its own reason, and one that fits is a finding', async () => {
  const usual = counts([10, 100], [20, 100]);
  const review = await extracted(
    study('parallel', usual, counts([1, 100], [2, 100], { outcome: 'Rash' })),
    study('parallel', usual, counts([15, 100], [25, 100], { $time: '2 years' })),
    study('parallel', usual),
    study('crossover', usual),
    study('caseControl', usual),
    study('parallel', counts([10, 100], [20, undefined])),
    study('cohort', estimates('RR', CRUDE, ADJUSTED)),
    study('cluster', usual),
  );
  const result = await analysed(review, {
    measure: 'RR',
    exclusions: [{ studyId: review.studies[2], reason: 'Fabricated' }],
  });
  const found = (await listed(review)).map(({ label, outcome, reason }) => `${label.slice(0, 2)} ${outcome} ${reason}`);
  assert.deepEqual([...new Set(found)].sort(), [
    'S0 Rash noAnalysis',
    'S1 Stroke otherTime',
    'S2 Stroke excluded',
    'S3 Stroke crossover',
    'S4 Stroke caseControl',
    'S5 Stroke unusable',
    'S6 Stroke needsChoice',
    'S7 Stroke cluster',
  ]);
  assert.deepEqual((await doubted(review)).sort(), ['S3', 'S4', 'S5', 'S6', 'S7']);
  assert.match(result.studies[4]!.explanation!, /give an odds ratio, but no risk ratio or risk difference/);
  assert.equal(reasons(await edited(review, result, { measure: 'RD' }))[4], 'caseControl');
  assert.equal(effects(await analysed(review))[3], '0.44');
  assert.deepEqual(cells(await exported(review, 'effects.csv'), 'design').slice(-4), [
    'caseControl',
    'cohort',
    'cohort',
    'cluster',
  ]);
});

test('the counts of case-control studies are proposed as an odds ratio', async () => {
  const usual = counts([10, 100], [20, 100]);
  const measures = async (...designs: string[]) =>
    (await proposed(await extracted(...designs.map((design) => study(design, usual))))).proposals.map(
      ({ definition }) => definition.measure,
    );
  assert.deepEqual(await measures('cohort'), ['RR']);
  assert.deepEqual(await measures('cohort', 'caseControl'), ['OR']);
});

test('a crude and an adjusted estimate are a choice, and the covariates are printed', async () => {
  const review = await extracted(study('cohort', estimates('OR', CRUDE, ADJUSTED)), COHORTS[1]!);
  const waiting = await analysed(review);
  const options = [...waiting.studies[0]!.options].sort();
  assert.deepEqual(reasons(waiting), ['needsChoice', 'pooled']);
  assert.deepEqual(options, [
    'Stroke, 1 year, reported OR, Drug v Placebo, adjusted for: age, sex',
    'Stroke, 1 year, reported OR, Drug v Placebo, no covariates stated',
  ]);
  const both = await chosen(review, waiting, ...options);
  assert.equal(reasons(both)[0], 'needsChoice');

  const result = await chosen(review, both, options[0]!);
  assert.deepEqual(effects(result), ['1.40', '1.60']);
  assert.deepEqual(await doubted(review), []);
  assert.match(result.forestSvg, /Adjusted for: age, sex\./);
  assert.deepEqual(await lines(review), ['S0|Drug v Placebo: OR 1.80 (95% CI 1.40 to 2.31)|1200|notChosen']);
  assert.match(
    textOf(await manuscriptOf(review), 'analysis-'),
    /Further results from 1 study in this analysis were not/,
  );
  const rows = (await review.admin.get(`${review.path}/analyses/${result.analysis.id}/exports/rows.csv`)).text;
  assert.deepEqual(cells(rows, 'reported_n', 'adjusted_for').slice(0, 2), ['1100|age, sex', '2400|age']);
  const table = await exported(review, 'effects.csv');
  assert.match(table, /^[^\n]*,adjusted_for\r?\n/);
  assert.deepEqual(cells(table, 'estimate', 'ni', 'shared_control', 'adjusted_for').slice(0, 2), [
    '1.80|1200|false|',
    '1.40|1100|false|age, sex',
  ]);
});

test('a choice that was stored without covariates still names the estimate', async () => {
  const review = await extracted(study('cohort', estimates('OR', ADJUSTED), counts([30, 100], [20, 100])));
  const result = await chosen(review, await analysed(review), 'Stroke, 1 year, reported OR, Drug v Placebo');
  assert.deepEqual(effects(result), ['1.40']);
  assert.deepEqual(await doubted(review), []);
});

const { adjustedFor: _, ...BARE } = ADJUSTED;

test('in a form without covariates, estimates are told apart by their numbers', async () => {
  const review = await reviewOf(daemon, [study('cohort', estimates('OR', CRUDE, BARE, BARE))], OLD_QUESTIONS);
  assert.equal((await proposed(review)).proposals.length, 1);
  const waiting = await analysed(review);
  const options = [...waiting.studies[0]!.options].sort();
  assert.deepEqual(options, [
    'Stroke, 1 year, reported OR, Drug v Placebo: OR 1.40 (95% CI 1.05 to 1.87)',
    'Stroke, 1 year, reported OR, Drug v Placebo: OR 1.40 (95% CI 1.05 to 1.87), entry 2',
    'Stroke, 1 year, reported OR, Drug v Placebo: OR 1.80 (95% CI 1.40 to 2.31)',
  ]);
  assert.deepEqual(effects(await chosen(review, waiting, options[0]!)), ['1.40']);
  assert.doesNotMatch(await exported(review, 'effects.csv'), /adjusted_for/);
  assert.doesNotMatch((await review.admin.get(`${review.path}/checks`)).text, /more than one value/);
});

test('counts that release 0.6.0 pooled beside two estimates keep their row until somebody chooses', async () => {
  const both = study('cohort', estimates('OR', CRUDE, BARE), counts([30, 100], [20, 100]));
  const review = await reviewOf(daemon, [both], OLD_QUESTIONS);
  const kept = await analysed(review);
  const [ofCounts, adjusted] = [...kept.studies[0]!.options].sort();
  assert.deepEqual(effects(kept), ['1.71']);
  assert.deepEqual(await doubted(review), ['S0']);
  const confirmed = await chosen(review, kept, ofCounts!);
  assert.deepEqual(effects(confirmed), ['1.71']);
  assert.deepEqual(await doubted(review), []);
  assert.deepEqual(effects(await chosen(review, confirmed, adjusted!)), ['1.40']);
  assert.deepEqual(await doubted(review), []);
});
