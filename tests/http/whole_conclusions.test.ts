// A true result must not become a false claim: each conclusion has all its parts, and a contradicted choice is a finding.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { confirm, pooled, proposed, redefine, restate } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { analyseAll, judgement, rateAll, seen, stateKind, summaryOf } from './support/grade.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { choice, QUESTIONS, reviewOf } from './support/outcome-form.js';
import { means, trial } from './support/pooling.js';
import type { Tree } from './support/results.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';
import { TRIAL_QUESTIONS, trialWith } from './support/trials.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const FORM = [choice('design', undefined, 'parallel', 'cohort', 'other'), ...QUESTIONS.slice(1)] as typeof QUESTIONS;
const DEATH = { event: { name: 'death', is: 'unwanted' } };

const counts =
  (outcome: string, first: number, second: number, { time = '5 years', ...answers }: Tree = {}) =>
  (): Tree => {
    const arms = { Aspirin: { events: first, participants: 1000 }, Warfarin: { events: second, participants: 1000 } };
    const study = JSON.stringify(trial({ outcome, format: 'events' }, arms)()).replace('12 weeks', String(time));
    return { ...JSON.parse(study), ...answers };
  };

const review = async (studies: (() => Tree)[], kind = 'intervention') =>
  stateKind(await reviewOf(daemon, studies, FORM), kind);

async function findings(of: Review, wanted: string): Promise<string[]> {
  const checks: Schemas['ReviewChecks'] = await body(of.admin.get(`${of.path}/checks`));
  return checks.findings.filter(({ kind }) => kind === wanted).map(({ detail }) => detail!);
}

test('a conclusion names its comparator and its whole outcome', async () => {
  const made = await review([counts('Death from breast cancer', 90, 60)]);
  await confirm(made, DEATH);
  const [row] = await rateAll(made, { size: 'moderate' });
  const claim = 'intervention increases the risk of [outcome] (event: death)';
  assert.equal(row!.statement, `Death from breast cancer at 5 years (Aspirin versus Warfarin): the ${claim}.`);
  assert.ok(
    textOf(await manuscriptOf(made), 'analysis-').includes(`. The ${claim} (high-certainty evidence).`),
    'under its heading',
  );
});

test('the authors’ phrases stand in the sentence, and the names stay in its lead', async () => {
  const made = await review([counts('Death from breast cancer', 90, 60)]);
  await confirm(made, DEATH);
  const sides = { interventionPhrase: 'aspirin', comparatorPhrase: 'warfarin' };
  const [row] = await rateAll(made, { size: 'moderate' }, { outcomePhrase: 'dying of breast cancer' }, sides);
  const claim = 'ompared with warfarin, aspirin increases the risk of dying of breast cancer.';
  assert.equal(row!.statement, `Death from breast cancer at 5 years: c${claim}`);
  assert.ok(
    textOf(await manuscriptOf(made), 'analysis-').includes(`. C${claim.slice(0, -1)} (high-certainty evidence).`),
  );
});

test('the brief sentence leaves out a time that the row’s follow-up states, and the printed table keeps it', async () => {
  for (const [followUp, brief] of [
    ['5 years', /^The intervention/],
    ['Median 4 years', /^5 years: the/],
  ] as const) {
    const made = await review([counts('Death', 90, 60)]);
    await confirm(made, DEATH);
    const [row] = await rateAll(made, { size: 'moderate' }, { outcome: 'Death', followUp });
    assert.match(row!.briefStatement!, brief);
    assert.match(row!.cells[7]!.lines[0]!, /^5 years: the/);
  }
});

test('a total of one subgroup names it', async () => {
  for (const settings of [{}, { subgroupsWithin: 'participants', subgroups: [{ name: 'Women' }] }]) {
    const made = await reviewOf(
      daemon,
      [trialWith({ '1 year': [{ means: [30, 40], subgroup: 'Women' }] })],
      TRIAL_QUESTIONS,
    );
    await confirm(made, settings);
    assert.match(textOf(await manuscriptOf(made), 'analysis-'), /\.\]? Women: the intervention/);
    assert.match(
      (await rateAll(made, { size: 'small' }))[0]!.statement!,
      /^Pain at 1 year \(Women; Drug versus Placebo\): /,
    );
  }
});

test('a total of several listed subgroups names them', async () => {
  const lines = ['Knee', 'Hip', 'Spine'].map((subgroup) => trialWith({ '1 year': [{ means: [30, 40], subgroup }] }));
  const made = await reviewOf(daemon, lines, TRIAL_QUESTIONS);
  const subgroups = [{ name: 'Knee' }, { name: 'Hip' }];
  await confirm(made, { subgroupsWithin: 'participants', subgroups, onlyListedSubgroups: true });
  assert.match(textOf(await manuscriptOf(made), 'analysis-'), /limited to these subgroups: Knee or Hip\./);
  assert.match(
    (await rateAll(made, { size: 'small' }))[0]!.statement!,
    /^Pain at 1 year \(Knee or Hip; Drug versus Placebo\): /,
  );
});

test('a misspelt subgroup is a finding until one subgroup includes both', async () => {
  const names = ['Outpatients', 'Outpatiens'];
  const lines = names.map((subgroup) => trialWith({ '1 year': [{ means: [30, 40], subgroup }] }));
  const made = await reviewOf(daemon, lines, TRIAL_QUESTIONS);
  const id = await confirm(made, { subgroupsWithin: 'participants' });
  assert.match((await findings(made, 'unclearName')).join(), /“Outpatient?s” and “Outpatient?s” are separate/);
  await redefine(made, id, { subgroups: [{ name: names[0], includes: [names[1]] }] });
  assert.deepEqual(await findings(made, 'unclearName'), []);
});

test('a row that moves to another subgroup or named time is a changed conclusion', async () => {
  const of = (subgroup: string, mean: number) => [{ means: [mean, 40], subgroup }];
  const trials = [
    trialWith({ Discharge: of('Knee', 30), 'End of trial': of('Knee', 31) }),
    trialWith({ Discharge: of('Hip', 32), 'End of trial': of('Hip', 33) }),
  ];
  const made = await reviewOf(daemon, trials, TRIAL_QUESTIONS);
  const id = await confirm(made, { name: 'Pain', times: ['Discharge'], subgroupsWithin: 'participants' });
  await rateAll(made, { size: 'small' }, { outcome: 'Pain', subgroup: 'Knee' });
  const version = (await body(made.admin.post(`${made.path}/versions`, { name: 'First' }))).id;
  const parts = async () =>
    (await body(made.admin.get(`${made.path}/versions/${version}/changes`))).conclusions[0].parts;
  const table = (await summaryOf(made)).tables[0]!;

  await redefine(made, id, { times: ['End of trial'] });
  assert.deepEqual(await parts(), ['time']);

  await redefine(made, id, { times: ['Discharge'] });
  const definition = { ...table.definition, rows: [{ ...table.definition.rows[0], subgroup: 'Hip' }] };
  await body(made.admin.post(`${made.path}/grade-tables/${table.id}`, { baseVersion: table.version, definition }));
  assert.deepEqual(await parts(), ['subgroup']);
});

test('a row of survivors asks what was counted', async () => {
  const made = await review([counts('Death', 90, 60)]);
  await confirm(made, { better: 'lower' });
  const [row] = await rateAll(made, { size: 'moderate' }, { outcome: 'Survival', eventFree: true });
  assert.equal(row!.lacksPhrases, true);
});

test('conclusions at two times say when, whatever their rows are called', async () => {
  const made = await review([counts('Death', 90, 60, { time: '30 days' }), counts('Death', 60, 90)]);
  const { sorting, proposals } = await proposed(made);
  for (const [at, time] of ['30 days', '5 years'].entries()) {
    const definition = { ...proposals[0]!.definition, ...DEATH, name: 'Death', times: [time] };
    await body(made.admin.post(`${made.path}/analyses`, { definition, sorting: at === 0 ? sorting : undefined }));
  }
  assert.deepEqual(
    (await rateAll(made, { size: 'moderate' })).map(({ statement }) => statement),
    [
      'Death (30 days; Aspirin versus Warfarin): the intervention increases the risk of death.',
      'Death (5 years; Aspirin versus Warfarin): the intervention reduces the risk of death.',
    ],
  );
});

test('a time that is no duration stands in brackets, also in a title of an earlier release', async () => {
  const made = await review([counts('Overall survival', 60, 90, { time: 'End of follow-up' })]);
  const id = await confirm(made, DEATH);
  assert.equal((await pooled(made, id)).title, 'Overall survival (End of follow-up)');
  const old = await redefine(made, id, { name: 'Overall survival at End of follow-up' });
  assert.equal(old.title, 'Overall survival (End of follow-up)');
  assert.match(
    (await rateAll(made, { size: 'small' }))[0]!.statement!,
    /^Overall survival \(End of follow-up\) \(Aspirin versus Warfarin\): the/,
  );
  assert.doesNotMatch(textOf(await manuscriptOf(made)), /at End of/);
});

test('more depression on opposed scales is worse, in the conclusion and the plot', async () => {
  const wellbeing = means({ Lonely: 40, Others: 50 }, { outcome: 'Depression', scale: 'WHO-5', direction: 'higher' });
  const bdi = means({ Lonely: 20, Others: 10 }, { outcome: 'Depression', scale: 'BDI', direction: 'lower' });
  const made = await review([wellbeing, wellbeing, bdi], 'association');
  const { pooled: total, forestSvg } = await pooled(made, await confirm(made));
  const text = textOf(await manuscriptOf(made), 'analysis-');
  assert.ok(Number(total!.estimate) < 0);
  assert.match(forestSvg.replace(/<[^>]*>|\s/g, ''), /WorseoutcomewithLonelyBetteroutcomewithLonely/);
  assert.doesNotMatch(text.replace('scales aligned so that higher is better', '') + forestSvg, /lower|higher/i);
  const cells = JSON.stringify((await rateAll(made, { size: 'small' }))[0]!.cells);
  assert.match(cells, /standard deviations worse/);
  assert.doesNotMatch(cells, /lower|higher/);
});

test('a difference that is converted to one scale is lower or higher on that scale', async () => {
  const wellbeing = means({ Drug: 50, Placebo: 40 }, { outcome: 'Mood', scale: 'WHO-5', direction: 'higher' });
  const bdi = means({ Drug: 10, Placebo: 20 }, { outcome: 'Mood', scale: 'BDI', direction: 'lower' });
  const made = await review([wellbeing, bdi, bdi]);
  await confirm(made);
  const [row] = await rateAll(
    made,
    { size: 'small' },
    { scale: { unit: 'points', sd: '10', better: 'higher', source: 'A survey' } },
  );
  assert.match(row!.cells[5]!.lines[0]!, /points higher$/);
});

test('cohorts beside trials are marked, counted, and contradict a rating as randomised', async () => {
  const designs = ['parallel', 'parallel', 'cohort', 'cohort'];
  const made = await review(
    designs.map((design, at) => counts('Death', 60 + at, 90, { design, ...(at < 2 && { biasOverall: 'Low' }) })),
  );
  const { forestSvg } = await pooled(made, await confirm(made, DEATH));
  const [row] = await rateAll(made, { size: 'small' });
  assert.deepEqual(row!.cells[1]!.lines, ['8,000', '(4 studies, 2 observational)']);
  assert.match(
    (await findings(made, 'contradictedRating')).join(),
    /as randomised, but it has 2 observational studies/,
  );
  assert.deepEqual(forestSvg.match(/S\d n\.d\. °/g), ['S2 n.d. °', 'S3 n.d. °']);
  assert.match(forestSvg, /An observational study\./);
  assert.equal(forestSvg.match(/>·</g)!.length, 2);
});

test('the text gives the steps up as well as those down, so that they add up to the certainty', async () => {
  const made = await review([20, 22].map((events) => counts('Death', events, 90, { design: 'cohort' })));
  await confirm(made, DEATH);
  await rateAll(
    made,
    judgement({ inconsistency: [1, 'They differ'], largeEffect: [1, 'It is large'] }, 'nonRandomised'),
  );
  assert.match(
    textOf(await manuscriptOf(made)),
    /Rated down one level for inconsistency[^]*Rated up one level for a large effect/,
  );
});

test('cohorts beside studies of no stated design are not all non-randomised', async () => {
  const unstated = (): Tree =>
    Object.fromEntries(Object.entries(counts('Death', 60, 90)()).filter(([id]) => id !== 'design'));
  const made = await review([unstated, counts('Death', 60, 90, { design: 'cohort' })]);
  assert.doesNotMatch((await pooled(made, await confirm(made, DEATH))).forestSvg, /°/);
  assert.doesNotMatch(textOf(await manuscriptOf(made)), /Trials and observational studies/);
  const [row] = await rateAll(made, { design: 'nonRandomised' });
  assert.equal(row!.cells[1]!.lines[1], '(2 studies, 1 observational, 1 of unknown design)');
});

test('cohorts beside another design are non-randomised if the rating says so', async () => {
  const made = await review(['other', 'cohort'].map((design) => counts('Death', 60, 90, { design })));
  await confirm(made, DEATH);
  const [row] = await rateAll(made, { design: 'nonRandomised' });
  assert.equal(row!.cells[1]!.lines[1], '(2 non-randomised studies)');
});

test('an outdated rating leaves a gap, and no claim without its hedge', async () => {
  const made = await review([counts('Death', 60, 90)]);
  const id = await confirm(made, DEATH);
  await rateAll(made, { size: 'moderate' });
  await redefine(made, id, { measure: 'OR' });
  const text = textOf(await manuscriptOf(made), 'analysis-');
  assert.match(text, /\[The rating of its certainty is outdated/);
  assert.doesNotMatch(text, /associated with|reduces/);
});

test('a low start does not make a trial non-randomised', async () => {
  const made = await review([counts('Death', 60, 90)]);
  await confirm(made, DEATH);
  const [row] = await rateAll(made, { design: 'nonRandomised' });
  assert.equal(row!.cells[1]!.lines[1], '(1 study)');
  assert.match(
    textOf(await manuscriptOf(made), 'certainty'),
    /were not known to be randomised started at low certainty.*are not known to be randomised start/s,
  );
});

test('comparisons of one row each share a table, in which each keeps its footnotes', async () => {
  const of = (drug: string) => (): Tree =>
    JSON.parse(JSON.stringify(counts('Death', 60, 90)()).replaceAll('Aspirin', drug));
  const made = await review([of('Aspirin'), of('Heparin')]);
  const post = (path: string, request: object) => body(made.admin.post(`${made.path}/${path}`, request));
  const { proposals, sorting } = await proposed(made);
  await post('interventions', { sorting });
  for (const { definition } of proposals) await post('analyses', { definition: { ...definition, ...DEATH } });
  for (const { definition } of (await summaryOf(made)).proposals) await post('grade-tables', { definition });
  const { tables } = await summaryOf(made);
  for (const { id, title, rows } of tables) {
    const steps = title.startsWith('Aspirin')
      ? judgement({ imprecision: [1, 'Few died'] })
      : judgement({ indirectness: [2, 'Another dose'] });
    await post(`grade-tables/${id}/rate`, { ...seen(rows[0]!), judgement: { ...steps, size: 'moderate' } });
  }
  const shared = textOf(await manuscriptOf(made), 'certainty');
  assert.match(shared, /\| Moderate[^]*\| Low|\| Low[^]*\| Moderate/);
  const tablesOf = async () =>
    (await manuscriptOf(made)).sections
      .find(({ id }) => id === 'certainty')!
      .blocks.flatMap(({ table }) => table ?? []);
  const [table, ...others] = await tablesOf();
  assert.equal(others.length, 0);
  const notes = table!.rows.map(({ cells }) => {
    const mark = cells.at(-2)!.runs.at(-1)!.text;
    return `${cells[0]!.runs[0]!.text}|${table!.footnotes.find((note) => note.mark === mark)!.runs[0]!.text}`;
  });
  assert.deepEqual(notes.sort(), [
    'Aspirin versus Warfarin|Rated down one level for imprecision: Few died.',
    'Heparin versus Warfarin|Rated down two levels for indirectness: Another dose.',
  ]);

  const { id, version, definition } = tables[0]!;
  await post(`grade-tables/${id}`, { baseVersion: version, definition: { ...definition, setting: 'Hospitals' } });
  assert.equal((await tablesOf()).length, 2);
});

test('studies of another design are not called randomised trials', async () => {
  const made = await review(['parallel', 'other'].map((design) => counts('Death', 60, 90, { design })));
  await confirm(made, DEATH);
  assert.deepEqual((await rateAll(made))[0]!.cells[1]!.lines, ['4,000', '(2 studies)']);
});

test('a converted result whose sign goes against its outcome’s direction is a finding', async () => {
  const arms = { Drug: { events: 40, participants: 100 }, Placebo: { events: 20, participants: 100 } };
  const made = await review([
    means({ Drug: 40, Placebo: 40 }, { listed: 'pain' }),
    trial({ listed: 'pain', format: 'events', direction: 'lower' }, arms),
  ]);
  const signed = (reversed: boolean) => ({
    measure: 'SMD',
    unit: 'VAS',
    better: 'lower',
    conversions: { otherMeasures: true, signs: [{ studyId: made.studies[1], reversed }] },
  });
  const id = await confirm(made, signed(true));
  assert.match((await findings(made, 'analysis')).join(), /goes against the direction that is recorded for: Pain\./);
  const { forestSvg, methods } = await redefine(made, id, signed(false));
  assert.deepEqual(await findings(made, 'analysis'), []);
  assert.doesNotMatch(forestSvg, /Hedges/);
  assert.match(methods, /\(Hedges' g where calculated from means\)/);
});

test('9 fewer per 1,000 is not a large reduction where 50 is the least that matters', async () => {
  const made = await analyseAll(await review([counts('Death', 9, 18)]));
  const [row] = await rateAll(made, { size: 'large' }, { importantPer1000: '50' });
  assert.match(row!.statement!, /^Death at 5 years \(Aspirin versus Warfarin\): the risk ratio is about 0\.50\.$/);
  assert.equal(row!.conclusion!.size, undefined);
  assert.match((await findings(made, 'contradictedRating')).join(), /rated as large, but it is below .*50 per 1,000/);
});

test('other subjects are called what the protocol calls them', async () => {
  const made = await analyseAll(await review([counts('Rupture', 9, 18)]));
  await manuscriptOf(made);
  await restate(made, { subjects: 'other', subjectsName: 'aneurysms' });
  await rateAll(made);
  const text = textOf(await manuscriptOf(made));
  assert.match(text, /In 1 study with 2,000 aneurysms.*Aneurysms \(studies\)/s);
  assert.doesNotMatch(text, /participant|sample/i);
});
