// What an outcome or an arm means comes from the team's records, and survives a change of its name.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { changed, pooled, proposed } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { approve } from './support/gold.js';
import { judgement, seen, summaryOf } from './support/grade.js';
import { counts, hazardRatio, Meanings, questionsOf, sidesOf, type Listed, type Study } from './support/meaning.js';
import { choice } from './support/outcome-form.js';
import { republish } from './support/publishing.js';
import { complete, flatten } from './support/results.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const ARMS = ['Drug', 'Placebo'];
const DEATH = { name: 'death', is: 'unwanted' } as const;
const death: Listed = { id: 'a', label: 'Death', outcome: { type: 'events', event: DEATH } };
const cure: Listed = { id: 'b', label: 'Cure', outcome: { type: 'events', event: { name: 'cure', is: 'wanted' } } };
const named = (outcome: Listed, label: string) => ({ ...outcome, label });
const trial = (...tables: Study['tables']): Study => ({ arms: ARMS, tables });

const numbersOf = ({ pooled, rows, better }: Schemas['AnalysisResult']) => ({
  pooled,
  better,
  rows: rows.map(({ studyId, estimate, riskOfBias }) => [studyId, estimate, riskOfBias]),
});
const reasonsOf = ({ studies }: Schemas['AnalysisResult']) => studies.map(({ reason }) => reason ?? 'pooled');

test('a hazard ratio favours nobody until its event is stated, and then longer survival is a benefit', async () => {
  const survival: Listed = { id: 'os', label: 'Overall survival', outcome: { type: 'estimate', direction: 'higher' } };
  const made = await Meanings.of(daemon, [survival], [trial(hazardRatio({ listed: 'os' }, 0.74))]);
  const { review } = made;
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Overall survival', 'HR', { better: 'higher' });
  const asked = await pooled(review, id);
  assert.deepEqual([asked.unconfirmed, asked.better, asked.pooled!.estimate], [true, undefined, '0.74']);
  assert.doesNotMatch(asked.forestSvg, /Favours/);
  assert.match(asked.forestSvg, /Which side is better has not been confirmed/);
  assert.deepEqual(await made.findings('unclearDirection'), [
    'unclearDirection: Overall survival at 1 year: State which event it counts, and whether that event is wanted.',
  ]);
  const risks = [{ per1000: '500', source: 'A registry' }];
  const rows = [{ id: 'r', outcome: 'Overall survival', followUp: '5 years', analysisId: id, eventFree: true, risks }];
  const table = await made.post('grade-tables', { definition: { interventionId: 'i0', comparatorId: 'i1', rows } });
  const row = async () => (await summaryOf(review)).tables[0]!.rows[0]!;
  const rate = async () =>
    made.post(`grade-tables/${table.id}/rate`, {
      ...seen(await row()),
      judgement: { ...judgement({ imprecision: [1, 'One trial'] }), size: 'moderate' },
    });
  await rate();
  assert.doesNotMatch((await row()).statement!, /harm|benefi|improve|worse/);
  assert.equal((await row()).request, 'State in the analysis which side is better.');
  assert.match(JSON.stringify((await summaryOf(review)).tables[0]!.footnotes), /is for the event\. The absolute/);

  await made.list([{ ...survival, outcome: { ...survival.outcome, event: DEATH } }]);
  const answered = await pooled(review, id);
  assert.deepEqual([answered.unconfirmed, answered.better, answered.event], [undefined, 'lower', 'death']);
  assert.deepEqual(sidesOf(answered), ['Favours Drug', 'Favours Placebo']);
  assert.deepEqual(numbersOf(answered).rows, numbersOf(asked).rows);
  assert.deepEqual(await made.findings('unclearDirection', 'analysis'), []);
  assert.equal((await row()).state, 'outdated', 'it was rated beside the opposite direction');
  await rate();
  assert.match((await row()).cells[5]!.lines[0]!, /^99 more per 1,000/);
  assert.match(
    (await row()).statement!,
    /^Overall survival \(1 year; .* probably reduces the hazard of \[outcome\] \(event: death\), which is a benefit\.$/,
  );
});

test('the analysis holds the event of an outcome that is not listed, and a client that omits it keeps it', async () => {
  const typed = { outcome: 'Time to recovery', direction: 'lower' };
  const made = await Meanings.of(daemon, [death], [trial(hazardRatio(typed, 1.5))]);
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Time to recovery', 'HR', { event: { name: 'recovery', is: 'wanted' } });
  const { analysis, better, rows } = await pooled(made.review, id);
  assert.deepEqual([better, rows.length], ['higher', 1]);
  await made.post(`analyses/${id}`, { baseVersion: 1, ...changed(analysis.definition, { event: undefined }) });
  assert.equal((await pooled(made.review, id)).unconfirmed, true);
});

test('an update that omits that neither side is better is refused', async () => {
  const made = await Meanings.of(daemon, [cure], [trial(counts({ outcome: 'Referral' }, 20, 30))]);
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Referral', 'RR', { neitherBetter: true });
  const definition = { ...(await pooled(made.review, id)).analysis.definition, neitherBetter: undefined };
  const { json } = await made.review.admin.post(`${made.review.path}/analyses/${id}`, { baseVersion: 1, definition });
  assert.equal(json.errors[0].pointer, '/definition/neitherBetter');
  await made.post(`analyses/${id}`, {
    baseVersion: 1,
    definition: { ...definition, better: 'lower' },
    clear: ['neitherBetter'],
  });
  assert.equal((await pooled(made.review, id)).better, 'lower');
});

test('an update that would reverse the better side by omitting the event is refused', async () => {
  const made = await Meanings.of(daemon, [cure], [trial(counts({ outcome: 'Survival' }, 20, 30))]);
  const { review } = made;
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Survival', 'RR', { better: 'higher', event: DEATH });
  const { analysis, better } = await pooled(review, id);
  assert.equal(better, 'lower');
  const definition = { ...analysis.definition, event: undefined, outcomes: ['Survival', 'Overall survival'] };
  const { json } = await review.admin.post(`${review.path}/analyses/${id}`, { baseVersion: 1, definition });
  assert.deepEqual([json.outcome, json.errors[0].pointer], ['ValidationFailed', '/definition/event']);
  await made.post(`analyses/${id}`, { baseVersion: 1, definition: { ...definition, event: DEATH } });
  assert.equal((await pooled(review, id)).better, 'lower');
  await made.post(`analyses/${id}`, { baseVersion: 2, definition, clear: ['event'] });
  assert.equal((await pooled(review, id)).better, 'higher');
});

test('two outcomes with one kind of event are pooled, and wanted events never join unwanted ones', async () => {
  const outcomes: Listed[] = [
    { id: 'os', label: 'Survival', outcome: { type: 'estimate', direction: 'higher', event: DEATH } },
    { id: 'm', label: 'Mortality', outcome: { type: 'estimate', direction: 'lower', event: DEATH } },
    { id: 'r', label: 'Recovery', outcome: { type: 'estimate', direction: 'higher', event: { is: 'wanted' } } },
  ];
  const made = await Meanings.of(
    daemon,
    outcomes,
    outcomes.map(({ id }) => trial(hazardRatio({ listed: id }, 0.8))),
  );
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Survival', 'HR', { outcomes: outcomes.map(({ label }) => label) });
  const result = await pooled(made.review, id);
  assert.deepEqual([reasonsOf(result), result.better], [['pooled', 'pooled', 'otherDirection'], 'lower']);
});

for (const source of ['list', 'reviewers'])
  test(`a first study that runs against the event and the direction of the ${source} is left out`, async () => {
    const lower = { direction: 'lower' } as const;
    const listed = source === 'list' ? { ...death, outcome: { ...death.outcome, ...lower } } : death;
    const died = trial(counts({ listed: 'a', ...(source === 'reviewers' && lower) }, 20, 30));
    const survived = trial(counts({ listed: 'a', direction: 'higher' }, 80, 70));
    const made = await Meanings.of(daemon, [listed], [survived, died, died]);
    await made.sortArms(['Drug'], ['Placebo']);
    const result = await pooled(made.review, await made.analyse('Death', 'RR'));
    assert.deepEqual([reasonsOf(result), result.better], [['otherDirection', 'pooled', 'pooled'], 'lower']);
  });

test('a rating of a subgroup by outcome survives the renaming of that outcome', async () => {
  const stroke = { ...death, id: 's', label: 'Stroke' };
  const both = trial(counts({ listed: 'a' }, 20, 30), counts({ listed: 's' }, 5, 20));
  const made = await Meanings.of(daemon, [death, stroke], [both]);
  await made.sortArms(['Drug'], ['Placebo']);
  const analysisId = await made.analyse('Death', 'RR', { outcomes: ['Death', 'Stroke'], subgroupsWithin: 'outcome' });
  const rows = [{ id: 'r', outcome: 'Events: Death', analysisId, subgroup: 'Death' }];
  const { id } = await made.post('grade-tables', { definition: { interventionId: 'i0', comparatorId: 'i1', rows } });
  const table = async () => (await summaryOf(made.review)).tables[0]!;
  const rate = async () =>
    made.post(`grade-tables/${id}/rate`, { ...seen((await table()).rows[0]!), judgement: judgement({}) });
  await rate();
  const { result } = (await table()).rows[0]!;

  await made.list([named(death, 'Stroke'), named(stroke, 'Death')]);
  const swapped = await table();
  assert.deepEqual([swapped.rows[0]!.state, swapped.rows[0]!.result], ['current', result]);
  assert.equal(swapped.definition.rows[0]!.subgroup, 'Stroke');
  assert.equal(swapped.definition.rows[0]!.outcome, 'Events: Stroke');
  assert.deepEqual((await made.get('grade-tables')).items[0].definition, swapped.definition);
  await rate();
  await made.post(`grade-tables/${id}`, { baseVersion: swapped.version, definition: swapped.definition });
  await made.list([named(death, 'Mortality'), stroke]);
  assert.deepEqual((await table()).rows[0]!.result, result);
});

test('renaming is no change since the last version, also in subgroups by outcome', async () => {
  const stroke = { ...death, id: 's', label: 'Stroke' };
  const both = trial(counts({ listed: 'a' }, 20, 30), counts({ listed: 's' }, 5, 20));
  const made = await Meanings.of(daemon, [death, stroke], [both]);
  await made.sortArms(['Drug'], ['Placebo']);
  await made.analyse('Death', 'RR', { outcomes: ['Death', 'Stroke'], subgroupsWithin: 'outcome' });
  const version = await made.post('versions', { name: 'First' });
  const changes = async () => {
    const { corrections, analyses }: Schemas['ReviewChanges'] = await made.get(`versions/${version.id}/changes`);
    return [corrections, analyses[0]!.status];
  };
  await made.list([named(death, 'Mortality'), stroke]);
  assert.deepEqual(await changes(), [[], 'unchanged']);
  await made.list([named(death, 'Stroke'), named(stroke, 'Death')]);
  assert.deepEqual(await changes(), [[], 'unchanged']);
  await made.renameArms(0, { Placebo: 'Dummy' });
  assert.deepEqual(await changes(), [[], 'unchanged']);
});

test('a result in a form that the analysis does not read is a finding, until its own form is analysed', async () => {
  const died = counts({ listed: 'a' }, 20, 30);
  const others = [{ arms: ['Other', 'Placebo'], tables: [died] }, trial(counts({ listed: 'b' }, 60, 40))];
  const made = await Meanings.of(daemon, [death, cure], [trial(died), trial(died), ...others]);
  const { review } = made;
  await made.sortArms(['Drug'], ['Placebo'], ['Other']);
  const { form } = await review.addForm({ target: 1 }, questionsOf([death]));
  const exclusions = [{ studyId: review.studies[1], reason: 'Fabricated' }];
  await made.analyse('Death', 'RR', { formId: form, exclusions });
  const unread = async () =>
    ((await made.get('checks')) as Schemas['ReviewChecks']).findings
      .filter(({ kind, detail }) => kind === 'analysis' && /which the analysis does not read/.test(detail ?? ''))
      .flatMap(({ studies }) => studies.map(({ id }) => id));
  assert.deepEqual(await unread(), [review.studies[0]]);
  await made.analyse('Death', 'RR');
  assert.deepEqual(await unread(), []);
});

test('a likely slip is still found after the name of its arm is corrected', async () => {
  const means = (drug: number, at: number): Study => {
    const rows = [drug, 2, 40 + at].map((mean) => ({ mean: `${mean}`, sd: '8', participants: 10 }));
    return { arms: ['Drug', 'Sham', 'Placebo'], tables: [{ outcome: { outcome: 'Pain' }, rows }] };
  };
  const made = await Meanings.of(daemon, [death], [3, 30, 29, 32, 33, 31].map(means));
  await made.sortArms(['Drug'], ['Placebo'], ['Sham']);
  await made.analyse('Pain', 'MD');
  const before = await made.findings('likelySlip');
  assert.match(before.join(), /Drug 3,.*decimal/);
  await made.renameArms(0, { Drug: 'Zeta' });
  assert.deepEqual(
    await made.findings('likelySlip'),
    before.map((each) => each.replace('Drug', 'Zeta')),
  );
});

test('an analysis keeps its outcome when names are swapped and a tool is added afterwards', async () => {
  const both = trial(counts({ listed: 'a' }, 20, 40), counts({ listed: 'b' }, 60, 30));
  const made = await Meanings.of(daemon, [death, cure], [both]);
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Death', 'RR', { biasFormId: undefined });
  const swapped = [named(death, 'Cure'), named(cure, 'Death')];
  await made.list(swapped);
  const item: Schemas['QuestionInput'] = {
    id: 'selection',
    label: 'Selection',
    kind: 'choice',
    measures: 'biasDomain',
    toolId: 'stars',
    tool: { name: 'Stars', rates: 'quality' },
    options: [{ id: 'star', label: 'Star', rating: { countsAs: 'low' } }],
  };
  await republish(made.review, [...questionsOf(swapped), item], { policy: { completed: 'keepCounted' } });

  const { analysis, rows } = await pooled(made.review, id);
  assert.equal(analysis.definition.biasFormId, made.review.form);
  assert.deepEqual([analysis.definition.outcomes, Number(rows[0]!.estimate)], [['Cure'], 0.5]);
});

test('a judgement keeps its outcome when names are swapped and another answer is corrected', async () => {
  const instances = [
    { assessed: 'Death', biasOverall: 'High' },
    { assessed: 'Cure', biasOverall: 'Low' },
  ];
  const both = trial(counts({ listed: 'a' }, 20, 40), counts({ listed: 'b' }, 60, 30));
  const made = await Meanings.of(daemon, [death, cure], [{ ...both, more: { assessed: { instances } } }]);
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Death', 'RR');
  await made.list([named(death, 'Cure'), named(cure, 'Death')]);
  await made.renameArms(0, {}, { 20: 10 });

  const [row] = (await pooled(made.review, id)).rows;
  assert.deepEqual([Number(row!.estimate), row!.riskOfBias], [0.25, 'High']);

  await made.correct(0, { biasOverall: { High: 'Low' } });
  assert.equal((await pooled(made.review, id)).rows[0]!.riskOfBias, 'Low');
});

test('a nested judgement keeps its outcome when it is approved after a swap, and when its name is corrected', async () => {
  const questions = [
    { id: 'assessed', label: 'Outcomes assessed', kind: 'unit' },
    { id: 'visit', label: 'Visits', kind: 'unit', unit: 'assessed' },
    choice('biasOverall', 'visit', 'Low', 'High'),
  ];
  const judged = (assessed: string, biasOverall: string) => ({
    assessed,
    visit: { instances: [{ visit: '1 year', biasOverall }] },
  });
  const more = { assessed: { instances: [judged('Death', 'High'), judged('Cure', 'Low')] } };
  const both = trial(counts({ listed: 'a' }, 20, 40), counts({ listed: 'b' }, 60, 30));
  const made = await Meanings.of(daemon, [death, cure], [], questions);
  await made.add([{ ...both, more }], false);
  await made.list([named(death, 'Cure'), named(cure, 'Death')]);
  await approve(made.review);
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Cure', 'RR');
  const risk = async () => (await pooled(made.review, id)).rows[0]!.riskOfBias;
  assert.equal(await risk(), 'High');
  await made.correct(0, { assessed: { Death: 'Cure', Cure: 'Death' } });
  assert.equal(await risk(), 'High');
});

/** A trial of Death and Cure with these answers, and a way to read the risk of bias in each outcome's analysis. */
async function judgedTrial(answers: object[], questions?: object[]) {
  const both = trial(counts({ listed: 'a' }, 20, 40), counts({ listed: 'b' }, 60, 30));
  const made = await Meanings.of(daemon, [death, cure], [both], questions);
  await made.extend(0, answers);
  await made.sortArms(['Drug'], ['Placebo']);
  const ids = [await made.analyse('Death', 'RR'), await made.analyse('Cure', 'RR')];
  const risks = () => Promise.all(ids.map(async (id) => (await pooled(made.review, id)).rows[0]!.riskOfBias));
  return { made, risks };
}

const typed = (assessed: string, biasOverall: string) =>
  flatten({ assessed: { instances: [{ assessed, biasOverall }] } });
const SWAPPED = [named(death, 'Cure'), named(cure, 'Death')];

test('after a swap, a judgement stays when its name gets a capital, and when the lead corrects it', async () => {
  const { made, risks } = await judgedTrial([...typed('death', 'High'), ...typed('cure', 'Low')]);
  await made.list(SWAPPED);
  await made.correctFinal(0, { assessed: { death: 'Death' } });
  assert.deepEqual(await risks(), ['High', 'Low']);
  await made.correct(0, { assessed: { death: 'Death', cure: 'Cure' } });
  assert.deepEqual(await risks(), ['High', 'Low']);
  await made.correctFinal(0, { assessed: { Death: 'Cure', Cure: 'Death' } });
  assert.deepEqual(await risks(), ['High', 'Low']);
});

test('a form of judgements follows a swap in its export, the manuscript and the changes', async () => {
  const both = trial(counts({ listed: 'a' }, 20, 40), counts({ listed: 'b' }, 60, 30));
  const made = await Meanings.of(daemon, [death, cure], [both], []);
  const { review } = made;
  const results = { form: review.form, stage: review.stage };
  const judging = await review.addForm({ target: 1 }, questionsOf([death]).slice(-2));
  Object.assign(review, judging);
  assert.match(
    (await made.findings('noGold')).join(),
    /concerns the appraisal in “Form .*”, not the extracted numbers/,
  );
  const instances = [
    { assessed: 'Death at 1 year', biasOverall: 'High' },
    { assessed: 'Cure at 1 year', biasOverall: 'Low' },
  ];
  await complete(review, made.reviewer, review.studies[0]!, { assessed: { instances } });
  await approve(review);
  Object.assign(review, results);
  const download = async (path: string) => (await review.admin.get(`${review.path}/${path}`)).text;
  const printed = async () => /(\w+) at 1 year[^\n]*High/.exec(await download('exports/manuscript.md'))?.[1];
  assert.equal(await printed(), 'Death');
  const version = await made.post('versions', { name: 'First' });

  await made.list(SWAPPED);
  const table = await download(`forms/${judging.form}/exports/risk-of-bias.csv`);
  assert.deepEqual(table.match(/\(.*/g), ['(Cure at 1 year),High', '(Death at 1 year),Low']);
  assert.equal(await printed(), 'Cure');
  assert.deepEqual((await made.get(`versions/${version.id}/changes`)).appraisals ?? [], []);
});

test('a version between two swaps has no changes, also when the other outcome is analysed later', async () => {
  const both = trial(counts({ listed: 'a' }, 20, 40), counts({ listed: 'b' }, 60, 30));
  const made = await Meanings.of(daemon, [death, cure], [both]);
  await made.sortArms(['Drug'], ['Placebo']);
  await made.analyse('Death', 'RR');
  await made.list(SWAPPED);
  const version = await made.post('versions', { name: 'First' });
  const changes = async () => {
    const { corrections, analyses }: Schemas['ReviewChanges'] = await made.get(`versions/${version.id}/changes`);
    return [corrections, ...analyses.map(({ status }) => status)];
  };
  assert.deepEqual(await changes(), [[], 'unchanged']);
  await made.list([death, cure]);
  assert.deepEqual(await changes(), [[], 'unchanged']);
  await made.analyse('Cure', 'RR');
  assert.deepEqual(await changes(), [[], 'unchanged', 'added']);
});

test('equal judgements stay when the lead gives them their outcomes’ new names', async () => {
  const { made, risks } = await judgedTrial([...typed('Death', 'Low'), ...typed('Cure', 'Low')]);
  await made.list([named(death, 'Mortality'), named(cure, 'Death')]);
  await made.correctFinal(0, { assessed: { Death: 'Mortality', Cure: 'Death' } });
  assert.deepEqual(await risks(), ['Low', 'Low']);
});

test('a rename in another form leaves a judgement alone', async () => {
  const { made, risks } = await judgedTrial([...typed('Death', 'High'), ...typed('Cure', 'Low')]);
  Object.assign(made.review, await made.review.addForm({ target: 1 }, questionsOf([death, cure])));
  await made.list(SWAPPED);
  assert.deepEqual(await risks(), ['High', 'Low']);
});

test('a judgement inside another form’s typed outcome follows the analysed form’s rename', async () => {
  const made = await Meanings.of(daemon, [death], [trial(counts({ listed: 'a' }, 20, 40))], []);
  const { review } = made;
  const results = { form: review.form, stage: review.stage };
  const judging = await review.addForm(
    { target: 1 },
    questionsOf([cure], [choice('biasOverall', 'outcome', 'Low', 'High')]),
  );
  Object.assign(review, judging);
  await complete(review, made.reviewer, review.studies[0]!, {
    outcome: { instances: [{ outcome: 'Death', biasOverall: 'High' }] },
  });
  await approve(review);
  Object.assign(review, results);
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Death', 'RR', { biasFormId: judging.form });
  await made.list([named(death, 'Mortality')]);
  assert.equal((await pooled(review, id)).rows[0]!.riskOfBias, 'High');
});

test('a result that names its outcome without picking it stays when another takes that name', async () => {
  const made = await Meanings.of(daemon, [death, cure], [trial(counts({ outcome: 'Death' }, 20, 40))]);
  await made.sortArms(['Drug'], ['Placebo']);
  const ids = [await made.analyse('Death', 'RR'), await made.analyse('Cure', 'RR')];
  await made.list([named(death, 'Mortality'), named(cure, 'Death')]);
  await made.add([trial(counts({ outcome: 'Death' }, 60, 30))]);
  await made.correct(0, { events: { 20: 10 } });
  const results = await Promise.all(ids.map((id) => pooled(made.review, id)));
  assert.deepEqual(
    results.map(({ rows }) => rows.map(({ estimate }) => Number(estimate))),
    [[0.25], [2]],
  );
});

test('two judgements of one name belong to the outcomes that had it in turn', async () => {
  const { made, risks } = await judgedTrial(typed('Death', 'High'));
  await made.list([named(death, 'Mortality'), named(cure, 'Death')]);
  await made.extend(0, typed('Death', 'Low'));
  assert.deepEqual(await risks(), ['High', 'Low']);
});

test('a judgement under a ticked option stays, whether or not the option follows a swap', async () => {
  const questions = (...labels: string[]) => [
    {
      id: 'assessed',
      label: 'Assessed',
      kind: 'multichoice',
      split: true,
      options: labels.map((label, at) => ({ id: `o${at}`, label })),
    },
    { ...choice('biasOverall', undefined, 'Low', 'High'), parent: { questionId: 'assessed' } },
  ];
  const answers = ['High', 'Low'].flatMap((biasOverall, at) =>
    flatten({ assessed: true, biasOverall }, [{ question: 'assessed', element: `o${at}` }]),
  );
  const { made, risks } = await judgedTrial(answers, questions('Death', 'Cure'));
  await made.list(SWAPPED, questions('Cure', 'Death'));
  assert.deepEqual(await risks(), ['High', 'Low']);
  await made.list([death, cure], questions('Cure', 'Death'));
  await made.correct(0, { events: { 20: 10 } });
  assert.deepEqual(await risks(), ['High', 'Low']);
});

test('nothing moves when outcomes are renamed, even if they swap their names', async () => {
  const judged = (assessed: string, biasOverall: string) => ({ assessed, biasOverall });
  const more = { assessed: { instances: [judged('Death at 1 year', 'High'), judged('Cure', 'Low')] } };
  const twice = [counts({ listed: 'a' }, 12, 30), counts({ listed: 'a', scale: 'Per protocol' }, 9, 28)];
  const made = await Meanings.of(
    daemon,
    [death, cure],
    [
      { ...trial(counts({ listed: 'a' }, 20, 30), counts({ listed: 'b' }, 60, 40)), more },
      trial(counts({ outcome: 'Fatalities' }, 10, 25)),
      trial(...twice),
    ],
  );
  const { review } = made;
  await made.sortArms(['Drug'], ['Placebo']);
  const outcomes = [{ name: 'Fatalities', sortedAs: 'Death' }];
  await made.post('outcome-sorting', { outcomeSorting: { version: 0, outcomes, times: [] } });
  const choices = [{ studyId: review.studies[2], results: ['Death, 1 year, events'] }];
  const ids = [await made.analyse('Death', 'RR', { choices }), await made.analyse('Cure', 'RR')];
  const numbers = async (query = '') => Promise.all(ids.map(async (id) => numbersOf(await pooled(review, id, query))));
  const before = await numbers();
  assert.deepEqual(
    before.map(({ rows, better }) => [rows.length, rows[0]![2], better]),
    [
      [3, 'High', 'lower'],
      [1, 'Low', 'higher'],
    ],
  );
  // Its manuscript has two studies without any judged result.
  const version = await made.post('versions', { name: 'First' });

  await made.list([named(death, 'Mortality'), cure]);
  assert.deepEqual(await numbers(), before);
  await made.list([named(death, 'Cure'), named(cure, 'Death')]);
  assert.deepEqual(await numbers(), before);
  assert.deepEqual((await proposed(review)).proposals, []);
  assert.deepEqual(await made.findings('analysis', 'mixedComparison'), []);
  const changes: Schemas['ReviewChanges'] = await made.get(`versions/${version.id}/changes`);
  assert.deepEqual(
    changes.analyses.map(({ status }) => status),
    ['unchanged', 'unchanged'],
  );

  const { items, outcomeSorting }: Schemas['AnalysisList'] = await made.get('analyses');
  assert.deepEqual(
    items.map(({ definition }) => [definition.name, ...definition.outcomes]),
    [
      ['Cure at 1 year', 'Cure'],
      ['Death at 1 year', 'Death'],
    ],
  );
  for (const { id, definition } of items) await made.post(`analyses/${id}`, { baseVersion: 1, definition });
  assert.deepEqual(await numbers(), before);
  await made.post('outcome-sorting', { outcomeSorting });
  assert.deepEqual(await numbers(), before);
  assert.equal((await pooled(review, ids[0]!, `?asOf=${version.stamp}`)).title, 'Death at 1 year');
  const { amendments }: Schemas['Protocol'] = await made.get('protocol');
  assert.deepEqual(
    amendments.filter(({ kind }) => kind === 'analysis'),
    [],
  );
  await verified(review);
});

test('an arm keeps its intervention when a reviewer or the lead corrects its name', async () => {
  const made = await Meanings.of(
    daemon,
    [death],
    [
      trial(counts({ listed: 'a' }, 20, 30)),
      { arms: ['Drug', 'Other', 'Placebo'], tables: [counts({ listed: 'a' }, 10, 50, 25)] },
      trial(counts({ listed: 'a' }, 15, 30)),
    ],
  );
  const { review } = made;
  await made.sortArms(['Drug'], ['Placebo'], ['Other']);
  const id = await made.analyse('Death', 'RR');
  const before = numbersOf(await pooled(review, id));
  await made.renameArms(0, { Drug: 'Drug 10 mg' });
  await made.renameArms(1, { Drug: 'Zeta', Other: 'Drug 10 mg', Placebo: 'Dummy' });
  await made.renameArms(1, { Zeta: 'Eta' });
  await made.renameFinalArm(2, 'Placebo', 'Sugar');
  const result = await pooled(review, id);
  assert.deepEqual(numbersOf(result), before);
  assert.equal(result.studies[0]!.explanation, 'The arm “Drug 10 mg” is sorted by its former name, “Drug”.');
  assert.deepEqual(await made.findings('analysis'), []);

  const { sorting, arms } = await proposed(review);
  assert.deepEqual(
    arms.filter((arm) => arm.new),
    [],
  );
  await made.post('interventions', { sorting });
  assert.deepEqual(numbersOf(await pooled(review, id)), before);
});

test('a corrected name does not sort the arm of another study', async () => {
  const died = counts({ listed: 'a' }, 20, 30);
  const made = await Meanings.of(daemon, [death], [trial(died), { arms: ['Drug', 'Surgery'], tables: [died] }]);
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Death', 'RR');
  await made.renameArms(0, { Placebo: 'Surgery' });
  const { sorting, arms } = await proposed(made.review);
  assert.deepEqual(
    arms.filter((arm) => arm.new).map(({ name }) => name),
    ['Surgery'],
  );
  await made.post('interventions', { sorting });
  assert.deepEqual(reasonsOf(await pooled(made.review, id)), ['pooled', 'otherComparison']);
});

test('an arm keeps its intervention whatever is corrected with its name', async () => {
  const both = trial(
    counts({ listed: 'a' }, 20, 30),
    counts({ listed: 'b' }, 60, 40),
    counts({ outcome: 'Rash' }, 7, 8),
  );
  const made = await Meanings.of(daemon, [death, cure], [both, both, both]);
  await made.sortArms(['Drug'], ['Placebo']);
  const id = await made.analyse('Death', 'RR');
  await made.renameArms(0, { Drug: 'Drug 10 mg' }, { 20: 21 });
  await made.renameArms(1, { Drug: 'Drug 20 mg' }, { 20: 5, 60: 90, 7: 2 });
  await made.correctFinal(2, { arm: { Drug: 'Drug 30 mg' }, events: { 20: 6, 60: 90, 7: 2 } });
  const { rows } = await pooled(made.review, id);
  assert.deepEqual(
    rows.map(({ intervention }) => intervention?.events),
    ['21', '5', '6'],
  );
  assert.deepEqual(await made.findings('analysis'), []);
});

test('only a study of the comparison, whose reviewers were asked for the outcome, lacks it', async () => {
  const died = counts({ listed: 'a' }, 20, 30);
  const made = await Meanings.of(daemon, [death], [trial(died)]);
  await made.add([trial(died)], false);
  await made.list([death, cure]);
  await approve(made.review);
  await made.add([
    trial(died, counts({ listed: 'b' }, 60, 40)),
    trial(died),
    { arms: ['Other', 'Placebo'], tables: [died] },
    { arms: ['Unknown', 'Placebo'], tables: [died] },
  ]);
  await made.sortArms(['Drug'], ['Placebo'], ['Other']);
  const result = await pooled(made.review, await made.analyse('Cure', 'RR'));
  assert.deepEqual(reasonsOf(result), [
    'notSought',
    'notSought',
    'pooled',
    'notReported',
    'otherComparison',
    'unsortedArm',
  ]);
  const paper = (await made.review.admin.get(`${made.review.path}/exports/manuscript.md`)).text;
  assert.match(paper, /Cure at 1 year *\| *1 *\| *1 *\| *1 *\|/);
  assert.match(paper, /or if the outcome was not sought/);
});

test('the subgroups of an animal review are of animals', async () => {
  const made = await Meanings.of(daemon, [death], [trial(counts({ listed: 'a' }, 20, 30))]);
  await made.sortArms(['Drug'], ['Placebo']);
  const analysisId = await made.analyse('Death', 'RR', { subgroupsWithin: 'participants' });
  const rows = [{ id: 'r', outcome: 'Death', analysisId, subgroup: 'All participants' }];
  await made.post('grade-tables', { definition: { interventionId: 'i0', comparatorId: 'i1', rows } });
  await made.post('protocol', { baseVersion: 1, statements: { kind: 'intervention', subjects: 'animals' } });
  assert.equal((await summaryOf(made.review)).tables[0]!.rows[0]!.studyCount, 1);
  const result = await pooled(made.review, analysisId);
  assert.equal(result.rows[0]!.subgroup, 'All animals');
  assert.doesNotMatch(result.forestSvg + result.methods, /participant/i);
});
