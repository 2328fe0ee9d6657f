// Reviews whose plot could be wrong without a word, and a review with subgroups within its studies.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { changed, confirm, pooled, proposed } from './support/analyses.js';
import { archive } from './support/archive.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load } from './support/dump.js';
import { ctl, dataOf } from './support/integrity.js';
import { add, ask, reviewOf } from './support/outcome-form.js';
import { cells, type Tree } from './support/results.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';
import { TRIAL_QUESTIONS, trialWith } from './support/trials.js';
import { verified } from './support/upgrade.js';

type Result = Schemas['AnalysisResult'];

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const extracted = (...studies: (() => Tree)[]) => reviewOf(daemon, studies, TRIAL_QUESTIONS);
const rounded = (fit?: { estimate?: string }) => fit && Number(Number(fit.estimate).toFixed(2));
const reasons = ({ studies }: Result) => studies.map(({ reason }) => reason ?? 'pooled');
const subtotals = ({ subgroups }: Result) => subgroups.map(({ name, pooled }) => `${name}: ${rounded(pooled)}`);
const LOWER = { scale: 'VAS', direction: 'lower' };

async function edited(review: Review, { analysis }: Result, changes: object): Promise<Result> {
  const request = { baseVersion: analysis.version, ...changed(analysis.definition, changes) };
  await body(review.admin.post(`${review.path}/analyses/${analysis.id}`, request));
  return pooled(review, analysis.id);
}

const findings = async (review: Review): Promise<string[]> =>
  (await body(review.admin.get(`${review.path}/checks`))).findings.flatMap((finding: Schemas['ReviewFinding']) =>
    finding.kind === 'analysis' ? [finding.detail] : [],
  );

function commandLine(review: Review) {
  const token = `${dataOf(daemon)}/token`;
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  return (...words: string[]) =>
    ctl([...words, '--token-file', token, '--server', daemon.api, '--project', review.project]);
}

test('changes that are printed as improvements wait for their direction', async () => {
  const final = (means: number[]) => trialWith({ '8 weeks': means }, { outcome: { ...LOWER, score: 'final' } });
  const change = (means: number[]) => trialWith({ '8 weeks': means }, { outcome: { ...LOWER, score: 'change' } });
  const review = await extracted(final([30, 38]), final([31, 39]), change([20, 12]), change([22, 14]));
  const waiting = await pooled(review, await confirm(review));
  assert.deepEqual(reasons(waiting), ['pooled', 'pooled', 'unknownChange', 'unknownChange']);
  assert.match((await findings(review)).join(), /whether a lower or a higher change is better/);
  const result = await edited(review, waiting, { changes: [{ better: 'higher' }] });
  assert.equal(rounded(result.pooled), -8);
  assert.deepEqual(
    result.rows.map((row) => !!row.change && !!row.reversed),
    [false, false, true, true],
  );
  assert.deepEqual(await findings(review), []);
});

test('a scale with the factor 1 is asked for its direction', async () => {
  const pain = trialWith({ '8 weeks': [30, 38] }, { outcome: LOWER });
  const review = await extracted(pain, pain, trialWith({ '8 weeks': [70, 62] }, { outcome: { scale: 'Comfort' } }));
  const scale = { unit: 'Comfort', factor: '1' };
  const waiting = await pooled(review, await confirm(review, { measure: 'MD', scales: [scale] }));
  assert.deepEqual(waiting.studies[2]!.obstacles, [{ reason: 'unknownDirection', name: 'Comfort' }]);
  const result = await edited(review, waiting, { scales: [{ ...scale, better: 'higher' }] });
  assert.deepEqual([rounded(result.pooled), result.pooled!.rowCount], [-8, 3]);
});

test('the follow-ups are proposed, and never the baselines', async () => {
  const review = await extracted(
    trialWith({ Baseline: [50, 50], '8 weeks': [30, 38] }),
    trialWith({ Baseline: [51, 51], '12 weeks': [31, 39] }),
  );
  const { proposals } = await proposed(review);
  assert.deepEqual(
    proposals.map(({ definition }) => definition.times),
    [['8 weeks', '12 weeks']],
  );
  const result = await pooled(review, await confirm(review));
  assert.deepEqual([rounded(result.pooled), result.rows.map((row) => row.time)], [-8, ['8 weeks', '12 weeks']]);
});

test('a time that cannot be read is not proposed before the follow-ups', async () => {
  const review = await extracted(
    trialWith({ '2 weeks before surgery': [50, 50], '8 weeks': [30, 38] }),
    trialWith({ '2 weeks before surgery': [51, 51], '12 weeks': [31, 39] }),
  );
  assert.deepEqual((await proposed(review)).proposals[0]!.definition.times, ['8 weeks', '12 weeks']);
});

test('the title and the methods name every time that is pooled', async () => {
  const review = await extracted(trialWith({ '3 years': [30, 38] }), trialWith({ '36 weeks': [31, 39] }));
  const first = await pooled(review, await confirm(review));
  assert.deepEqual([first.title, reasons(first)], ['Pain at 3 years', ['pooled', 'otherTime']]);
  const both = await edited(review, first, { times: ['3 years', '36 weeks'] });
  for (const text of [both.title, both.forestSvg, both.methods]) assert.match(text, /36 weeks.* 3 years/);
});

test('"Death" beside "Mortality" waits to be sorted, and so does a later name', async () => {
  const deaths = (outcome: string) => trialWith({ '1 year': [{ events: [10, 20] }] }, { outcome: { outcome } });
  const review = await extracted(deaths('Mortality'), deaths('Mortality'), deaths('Death'));
  const id = await confirm(review),
    sort = `${review.path}/outcome-sorting`;
  assert.deepEqual(reasons(await pooled(review, id)), ['pooled', 'pooled', 'unsortedOutcome']);
  assert.match((await findings(review)).join(), /waits until these are sorted: Death\./);
  const outcomeSorting = { version: 0, outcomes: [{ name: 'death', sortedAs: 'Mortality' }], times: [] };
  const { stamp } = await body(review.admin.post(sort, { outcomeSorting }));
  await review.admin.refused('StaleBase', 'POST', sort, { body: { outcomeSorting } });
  const chain = [...outcomeSorting.outcomes, { name: 'Mortality' }];
  await review.admin.refused('ValidationFailed', 'POST', sort, {
    body: { outcomeSorting: { version: 1, outcomes: chain, times: [] } },
  });
  assert.equal((await pooled(review, id)).pooled!.studyCount, 3);
  assert.deepEqual([(await proposed(review)).proposals, await findings(review)], [[], []]);

  await add(review, [deaths('Stroke')]);
  assert.equal(reasons(await pooled(review, id))[3], 'unsortedOutcome');
  const run = commandLine(review),
    file = `${dataOf(daemon)}/names.json`;
  writeFileSync(file, run('analysis', 'names'));
  run('analysis', 'sort', file);
  assert.equal(reasons(await pooled(review, id))[3], 'notReported');
  assert.equal((await pooled(review, id, `?asOf=${stamp}`)).studies.length, 3);
  assert.ok((await archive(review)).cells('analyses.csv', 'kind').includes('outcome_assignment'));
  await verified(review);
  const dumped = dump(review);
  deleteProject(review);
  load(daemon, dumped, 0, '--keep-members');
  assert.equal((await pooled(review, id)).pooled!.studyCount, 3);
});

test('one review is shown by time, by dose and by sex, and nobody counts twice', async () => {
  const sexes = [
    { means: [30, 36], n: 50, subgroup: 'Men' },
    { means: [30, 40], n: 50, subgroup: 'Women' },
  ];
  const review = await extracted(
    trialWith(
      { '4 weeks': [34, 30, 38], '6 months': [36, 34, 38] },
      { arms: ['Drug 5 mg', 'Drug 10 mg', 'Placebo'], study: { age: '40' } },
    ),
    trialWith({ 'Week 6': [{ means: [30, 38] }, ...sexes] }, { arms: ['Drug 10 mg', 'Placebo'], study: { age: '60' } }),
    trialWith({ '1 month': [34, 38] }, { arms: ['Drug 5 mg', 'Placebo'], study: { age: '20' } }),
  );
  const short = { to: '3 months', preferred: '1 month' };
  const subgroups = [
    { name: 'Long term', window: { from: '3 months' } },
    { name: 'Short term', window: short },
  ];
  const choices = [{ studyId: review.studies[1], results: ['Pain, Week 6, means'] }];
  let result = await pooled(review, await confirm(review, { times: [], subgroupsWithin: 'time', subgroups, choices }));
  assert.deepEqual(subtotals(result), ['Long term: -3', 'Short term: -6']);
  assert.deepEqual(
    [result.totals, result.overlap, result.pooled, result.subgroupTest],
    ['subtotals', 'participants', undefined, undefined],
  );

  result = await edited(review, result, { window: short, subgroupsWithin: 'arm', subgroups: [], totals: 'all' });
  assert.deepEqual(subtotals(result), ['Drug 5 mg: -4', 'Drug 10 mg: -8']);
  assert.match((await findings(review)).join(), /no total, because subgroups share a control/);
  result = await edited(review, result, { sharedControl: 'combined' });
  assert.deepEqual([rounded(result.pooled), result.pooled!.rowCount, result.subgroupTest], [-6, 3, undefined]);
  const table = await review.admin.get(`${review.path}/analyses/${result.analysis.id}/exports/rows.csv`);
  assert.deepEqual(
    cells(table.text, 'type', 'in_total').filter((line) => /row/i.test(line)),
    [...Array(4).fill('row|0'), ...Array(3).fill('totalRow|1')],
  );
  result = await edited(review, result, { sharedControl: 'divided', moderators: ['dose'], order: 'effect' });
  assert.deepEqual(result.rows.map((row) => row.comparator!.n).sort(), ['100', '100', '50', '50']);
  assert.deepEqual([rounded(result.pooled), result.subgroupTest!.df], [-6, 1]);
  assert.deepEqual(
    result.regression!.coefficients.map((term) => `${term.name} ${rounded(term)}`),
    ['Intercept 0', 'Dose -0.8'],
  );
  const run = commandLine(review),
    zip = `${dataOf(daemon)}/paper.zip`;
  run('export', 'paper', '-o', zip);
  assert.equal(execFileSync('unzip', ['-p', zip, 'Analyses/*bubble.svg'], { encoding: 'utf8' }), result.bubbleSvg);
  assert.equal(run('export', 'bubble', result.analysis.id), result.bubbleSvg);
  assert.equal(
    (await review.admin.get(`${review.path}/analyses/${result.analysis.id}/exports/bubble.svg`)).status,
    200,
  );
  assert.match(run('analysis', 'show', result.analysis.id), /^Dose +-0\.8 /m);

  result = await edited(review, result, { subgroupsWithin: 'participants', choices: [], moderators: ['age'] });
  assert.deepEqual(subtotals(result).slice(0, 2).sort(), ['Men: -6', 'Women: -10']);
  assert.deepEqual([result.subgroups[2]!.name, result.subgroupTest!.df], ['All participants', 1]);
  assert.deepEqual([result.pooled!.rowCount, result.pooled!.studyCount, result.regression!.rowCount], [4, 3, 4]);
  assert.deepEqual(await findings(review), []);
  await verified(review);
});

test('outcomes that run in opposite directions have subtotals, and no total', async () => {
  const counts = (outcome: string, direction: string, events: number[]) =>
    trialWith({ '1 year': [{ events }] }, { outcome: { outcome, direction } });
  const review = await extracted(counts('Relapse', 'lower', [10, 20]), counts('Cure', 'higher', [40, 20]));
  const both = { outcomes: ['Relapse', 'Cure'], subgroupsWithin: 'outcome', totals: 'all' };
  const result = await pooled(review, await confirm(review, both));
  assert.deepEqual(subtotals(result).sort(), ['Cure: 2', 'Relapse: 0.5']);
  assert.deepEqual([result.pooled, result.subgroupTest], [undefined, undefined]);
  assert.match(result.warning!, /^There is no total, because lower is better for some/);
  assert.doesNotMatch(result.forestSvg, /Favours/);
});

test('a proposal takes the direction that most studies state', async () => {
  const pain = trialWith({ '8 weeks': [30, 38] }, { outcome: LOWER });
  const ease = trialWith({ '8 weeks': [38, 30] }, { outcome: { ...LOWER, direction: 'higher' } });
  const review = await extracted(ease, pain, pain);
  const result = await pooled(review, await confirm(review));
  assert.deepEqual([rounded(result.pooled), result.rows.map((row) => !!row.reversed)], [-0.8, [true, false, false]]);
});

test('of a study’s equally common follow-ups a proposal takes the earliest, in whatever order they were entered', async () => {
  for (const times of [
    ['4 weeks', '1 year', '12 weeks'],
    ['12 weeks', '4 weeks', '1 year'],
    ['1 year', '12 weeks', '4 weeks'],
  ]) {
    const trial = trialWith(Object.fromEntries(times.map((time) => [time, [30, 38]])), { outcome: LOWER });
    const { proposals } = await proposed(await extracted(trial));
    assert.deepEqual(proposals[0]!.definition.times, ['4 weeks']);
  }
});

test('a question about the experiment forms subgroups and is a moderator, in three levels', async () => {
  const experiment = (species: string, mean: number, at: number): Tree => ({
    experiment: `Experiment ${at}`,
    ...(species && { species }),
    arm: {
      instances: [
        { arm: 'Drug', control: false, participants: 8, mean: `${mean}`, sd: '1' },
        { arm: 'Vehicle', control: true, participants: 8, mean: '0', sd: '1' },
      ],
    },
  });
  const means: Record<string, number> = { rat: 2, mouse: 5, '': 9 };
  const paper =
    (...species: string[]) =>
    () => ({ experiment: { instances: species.map((each, at) => experiment(each, means[each]!, at)) } });
  const options = ['rat', 'mouse'].map((id) => ({ id, label: id }));
  const review = await reviewOf(daemon, [paper('mouse', 'rat'), paper('rat', 'mouse'), paper('')], [
    { id: 'experiment', label: 'Experiments', kind: 'unit' },
    { id: 'species', label: 'Species', kind: 'choice', unit: 'experiment', options },
    ask('arm', 'unit', 'experiment'),
    ask('control', 'boolean', 'arm'),
    ask('participants', 'integer', 'arm'),
    ...['mean', 'sd'].map((id) => ask(id, 'decimal', 'arm')),
  ] as typeof TRIAL_QUESTIONS);
  assert.deepEqual((await proposed(review)).forms[0]!.moderators, [
    {
      id: 'species',
      label: 'Species',
      numeric: false,
      ofStudy: false,
      choices: ['rat', 'mouse'],
      choiceIds: ['rat', 'mouse'],
    },
  ]);
  const nested = { experimentsApart: true, threeLevel: true, moderators: ['species'] };
  const bySpecies = { subgroupQuestionId: 'species', subgroups: [{ name: 'rat' }] };
  const result = await pooled(review, await confirm(review, { ...nested, ...bySpecies }));
  assert.deepEqual(subtotals(result), ['rat: 2', 'mouse: 5', 'Not stated: 9']);
  assert.deepEqual([result.pooled!.rowCount, result.pooled!.studyCount, result.subgroupTest!.df], [5, 3, 1]);
  assert.ok(Number(result.pooled!.tau2Within) > 0);
  assert.deepEqual(
    result.regression!.coefficients.map((term) => `${term.name} ${rounded(term)}`),
    ['Intercept 2', 'Species: mouse v rat 3'],
  );
  assert.deepEqual(result.regression!.lacking, ['S2 n.d.']);
  const lacking = await edited(review, result, { moderators: ['gone'] });
  assert.match(lacking.warning!, /^There is no meta-regression/);
  assert.match(
    (await edited(review, lacking, { subgroupQuestionId: 'gone' })).warning!,
    /^There are no subgroups and no meta-regression/,
  );
});

test('a client that does not know a setting cannot drop it unawares', async () => {
  const review = await extracted(trialWith({ '1 year': [{ events: [10, 20] }] }));
  const result = await pooled(review, await confirm(review, { measure: 'OR', model: undefined, peto: true }));
  assert.match(result.measureName, /^Peto/);
  const path = `${review.path}/analyses/${result.analysis.id}`,
    definition = { ...result.analysis.definition, peto: undefined };
  const refusal = await review.admin.refused('ValidationFailed', 'POST', path, {
    body: { baseVersion: 1, definition },
  });
  assert.match(JSON.stringify(refusal), /would drop the stored peto/);
  assert.equal((await edited(review, result, definition)).measureName, 'Odds ratio');
});

test('settings that contradict each other are named', async () => {
  const review = await extracted(trialWith({ '1 year': [30, 38] }));
  const { definition } = (await pooled(review, await confirm(review))).analysis;
  const faults = {
    window: { window: { from: '6 months', to: '8 weeks' } },
    peto: { peto: true },
    threeLevel: { threeLevel: true },
    subgroupsWithin: { subgroupsWithin: 'time', subgroupQuestionId: 'children' },
    'subgroups/1': { subgroups: [{ name: 'Low', includes: ['5 mg'] }, { name: '5 MG' }] },
    axisFrom: { ratioOfMeans: true, axisFrom: '0' },
    axisTo: { axisFrom: '2', axisTo: '1' },
  };
  for (const [member, changes] of Object.entries(faults)) {
    const response = await review.admin.post(`${review.path}/analyses`, { definition: { ...definition, ...changes } });
    assert.deepEqual(
      response.json.errors.map(({ pointer }: { pointer: string }) => pointer),
      [`/definition/${member}`],
    );
  }
});
