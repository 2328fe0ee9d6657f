// Five published meta-analyses, from their authors' unedited files. Each test names the source of its expected numbers,
// which is in the same repository as its file (docs/dev/testing.md).
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Schemas } from '../support/caller.js';
import { Daemon } from '../support/daemon.js';
import { importSheet, printed, publishedFile } from './support.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const aneurysms = publishedFile('aneurysms/clean_data_SR_MA_final_2-10-20.csv');

// Expected: the text of "FINAL-SIUIA SR MA.Rmd".
test('aneurysms: 1.1% rupture', { skip: aneurysms.skip }, async () => {
  const slots = { author: 'A', year: 'B', outcome: { text: 'Rupture' }, events: 'W' };
  const upTo10mm = { column: 'R', is: ['10'] };
  const recipes = [
    { slots: { ...slots, participants: 'T' }, where: [upTo10mm, { column: 'T', not: ['NA', ''] }] },
    { slots: { ...slots, participants: 'S' }, where: [upTo10mm, { column: 'T', is: ['NA', ''] }] },
  ];
  const sheet = await importSheet(daemon, aneurysms.read(), recipes, { direction: 'lower' });
  // These studies count only patients. The authors' script estimates their aneurysms as num * (1 + multi_tot / num_tot).
  const estimated = { 'Tsutsumi 2000': 69, 'Wiebers-P 2003': 1470, 'Wiebers-R 1998': 1333 };
  for (const [study, count] of Object.entries(estimated)) await sheet.enter(study, 'participants', count);

  // Their limits are Wald's, although their script asks for Hartung-Knapp. Their regression has its F test.
  const main = await sheet.redefine({ glmm: true, hartungKnapp: false, exclusions: sheet.without('Juvela 2013') });
  assert.equal(printed(main.pooled, 4, 100), '1.1198 (0.8274 to 1.5139)');

  const age = sheet.questionId('age_mean');
  const medians = { 'Huang 2020': '73.3', 'Irazabal 2011': '49', 'Mizoi 1995': '60', 'Molenberg 2019': '56' };
  for (const [study, median] of Object.entries(medians)) await sheet.enter(study, age, median);
  const { rowCount, test: byAge } = (await sheet.redefine({ moderators: [age], hartungKnapp: true })).regression!;
  assert.deepEqual(
    [rowCount, Number(byAge!.statistic).toFixed(4), Number(byAge!.p).toFixed(4)],
    [30, '1.4103', '0.2450'],
  );
});

const antidepressants = publishedFile('antidepressants/Dataclean_200FST.xlsx');

// Expected: the abstract in README.md.
test('antidepressants in animals: g 1.66 from 561 experiments', { skip: antidepressants.skip }, async () => {
  const recipe: Schemas['Recipe'] = {
    slots: { author: 'F', year: 'G', title: 'H', outcome: { text: 'Immobility' }, experiment: 'A' },
    arms: [
      { arm: { text: 'Antidepressant' }, mean: 'V', sd: 'W', participants: 'Z' },
      { arm: { text: 'Vehicle' }, mean: 'O', sd: 'P', participants: 'T' },
    ],
    pool: 'SMD',
  };
  const answers = {
    direction: 'lower',
    namesakes: 'apart',
    equalControls: 'own', // column T has already divided the shared controls
    'judgement:Yes': 'low',
    'judgement:No': 'high',
  };
  const sheet = await importSheet(daemon, antidepressants.read(), [recipe], answers);
  const { pooled } = await sheet.redefine({ experimentsApart: true });
  // The authors subtract the treated arm from the control, so their sign is the opposite.
  assert.equal(printed(pooled, 2), '-1.66 (-1.79 to -1.53)');
  assert.deepEqual([pooled!.studyCount, pooled!.rowCount, Number(pooled!.i2).toFixed(1)], [200, 561, '81.5']);
});

const leukaemia = publishedFile('leukaemia/dat.steurer2006.csv');

// Expected: docs/reference/dat.steurer2006.html.
test('leukaemia: HR 0.89', { skip: leukaemia.skip }, async () => {
  const sheet = await importSheet(daemon, leukaemia.read(), undefined, {});
  const { pooled } = await sheet.redefine({ model: 'inverseVariance' });
  assert.equal(printed(pooled, 2), '0.89 (0.78 to 1.01)');
});

const eccentric = publishedFile('eccentric-exercise/eccentric_R1.xlsx');

// Expected: Stata's log in "Log files".
test('eccentric exercise: eight totals', { skip: eccentric.skip }, async () => {
  const recipe: Schemas['Recipe'] = {
    sheet: 'hedgesg',
    rows: [3],
    // The rows that eccentric.do drops.
    skip: [3, 5, 7, 10, 11, 12, 21, 22, 24, 26, 28, 29, 30, 37, 41, 42, 43, 46, 53, 54, 56],
    slots: { study: 'B', outcome: { text: 'Flexibility' }, measure: { text: 'SMD' }, estimate: 'O', se: 'P' },
  };
  // The authors pool each row as a study, also where a trial has several.
  const sheet = await importSheet(daemon, eccentric.read(), [recipe], { direction: 'higher', suffixes: 'apart' });
  const { pooled } = await sheet.redefine({ model: 'derSimonianLaird', hartungKnapp: false });
  assert.deepEqual([pooled!.rowCount, printed(pooled, 3)], [35, '0.541 (0.339 to 0.743)']);

  async function subtotals(column: string, subgroups?: Schemas['ListedSubgroup'][]) {
    const result = await sheet.redefine({ subgroupQuestionId: sheet.questionId(column), subgroups });
    return Object.fromEntries(result.subgroups.map((subgroup) => [subgroup.name, printed(subgroup.pooled, 3)]));
  }
  assert.deepEqual(await subtotals('Limb'), { ll: '0.566 (0.343 to 0.790)', ul: '0.369 (0.004 to 0.735)' });
  assert.deepEqual(await subtotals('Compare2Rx'), { 0: '0.484 (0.281 to 0.686)', 1: '0.657 (0.282 to 1.033)' });
  const outcomes = [
    { name: 'Motion', includes: ['prom', 'arom', 'rom'] },
    { name: 'Length', includes: ['lfas'] },
  ];
  assert.deepEqual(await subtotals('Outcome', outcomes), {
    Motion: '0.521 (0.305 to 0.736)',
    Length: '0.573 (0.280 to 0.867)',
  });

  const sensitivity = await sheet.redefine({ exclusions: sheet.without('Timmins 2015') });
  assert.equal(printed(sensitivity.pooled, 3), '0.489 (0.335 to 0.643)');
});

const judgementBias = publishedFile('judgement-bias/Lagisz_2020.csv');

// Expected: the model meta.study.effectID_VCV in index.html.
test('judgement bias: 0.1961 from 459 correlated effects', { skip: judgementBias.skip }, async () => {
  const recipe: Schemas['Recipe'] = {
    slots: { study: 'B', outcome: { text: 'Optimism' }, measure: { text: 'SMD' }, estimate: 'BN', variance: 'BO' },
    repeats: 'effects',
  };
  const sheet = await importSheet(daemon, judgementBias.read(), [recipe], { direction: 'higher' });
  const { studyCount, rowCount, estimate, tau2Between, tau2Within, heterogeneity } = sheet.result.pooled!;
  assert.deepEqual([studyCount, rowCount], [71, 459]);
  assert.deepEqual(
    [estimate, tau2Between, tau2Within, heterogeneity!.statistic].map((number) => Number(number).toFixed(4)),
    ['0.1961', '0.0000', '0.4469', '2127.6189'],
  );
  // Their interval is Wald's and this one is cluster-robust, so they agree only in the digits of the authors' text.
  assert.equal(printed(sheet.result.pooled, 2), '0.20 (0.10 to 0.30)');
});
