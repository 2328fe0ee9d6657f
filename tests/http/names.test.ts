// A reference is an id. A rename writes only a label, and a word whose meaning is unclear is a finding.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { pooled, proposed } from './support/analyses.js';
import { archive } from './support/archive.js';
import type { Schemas } from './support/caller.js';
import { by, options, totalsOf } from './support/counts.js';
import { Daemon } from './support/daemon.js';
import { approve, start, taskPath } from './support/gold.js';
import { judgement, seen, summaryOf } from './support/grade.js';
import { counts, JUDGED, Meanings, means, questionsOf, sidesOf, treeOf } from './support/meaning.js';
import type { Listed, Study, Table } from './support/meaning.js';
import { merge } from './support/merging.js';
import { ask, choice } from './support/outcome-form.js';
import { computedFromRows, outsideResult } from './support/outside.js';
import { markProtocol } from './support/protocol.js';
import { republish } from './support/publishing.js';
import { cells, complete, exported, flatten, type Tree } from './support/results.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const event = (name: string, is: 'wanted' | 'unwanted') => ({ type: 'events', event: { name, is } });
const death: Listed = { id: 'a', label: 'Death', outcome: event('death', 'unwanted') };
const cure: Listed = { id: 'b', label: 'Cure', outcome: event('cure', 'wanted') };
const stroke: Listed = { id: 's', label: 'Stroke', outcome: event('stroke', 'unwanted') };
const named = (outcome: Listed, label: string) => ({ ...outcome, label });
const SWAPPED = [named(death, 'Cure'), named(cure, 'Death')];

const trial = (...tables: Table[]): Study => ({ arms: ['Drug', 'Placebo'], tables });
const died = (drug: number, placebo: number, more: Tree = {}) => counts({ listed: 'a', ...more }, drug, placebo);
/** Its risk ratios are 0.5 for Death and 2 for Cure. */
const BOTH = trial(died(20, 40), counts({ listed: 'b' }, 60, 30));

const LONGEST_LABEL = 400;

const JUDGED_IN_TABLES = [choice('biasOverall', 'outcome', 'Low', 'High')];
const setting = (hospital: string, home = 'Home') => [
  {
    id: 'setting',
    label: 'Setting',
    kind: 'choice',
    options: [
      { id: 'hospital', label: hospital },
      { id: 'home', label: home },
    ],
  },
];
const SETTINGS = [
  { ...trial(died(20, 40)), more: { setting: 'hospital' } },
  { ...trial(died(30, 40)), more: { setting: 'hospital' } },
  { ...trial(died(45, 30)), more: { setting: 'home' } },
  { ...trial(died(50, 25)), more: { setting: 'home' } },
];

async function sorted(outcomes: Listed[], studies: Study[], questions?: object[]): Promise<Meanings> {
  const made = await Meanings.of(daemon, outcomes, studies, questions);
  await made.sortArms(['Drug'], ['Placebo']);
  return made;
}

const estimates = async ({ review }: Meanings, id: string) =>
  (await pooled(review, id)).rows.map(({ estimate }) => Number(estimate));
const risks = async ({ review }: Meanings, id: string) =>
  (await pooled(review, id)).rows.map(({ riskOfBias }) => riskOfBias);
const reasons = async ({ review }: Meanings, id: string) =>
  (await pooled(review, id)).studies.map(({ reason }) => reason ?? 'pooled');

async function update(made: Meanings, id: string, changes: object): Promise<void> {
  const { version, definition } = (await pooled(made.review, id)).analysis;
  await made.post(`analyses/${id}`, { baseVersion: version, definition: { ...definition, ...changes } });
}

/** The positions of the studies that the checks list with an unclear name. */
async function unclearStudies(made: Meanings): Promise<number[]> {
  const { findings }: Schemas['ReviewChecks'] = await made.get('checks');
  const studies = findings.filter(({ kind }) => kind === 'unclearName').flatMap((finding) => finding.studies);
  return [...new Set(studies.map(({ id }) => made.review.studies.indexOf(id)))];
}

/** Likewise, in the result of an analysis. */
async function unclearIn({ review }: Meanings, id: string): Promise<number[]> {
  const { unclearNames = [] } = (await pooled(review, id)) as { unclearNames?: { studyId?: string }[] };
  return [...new Set(unclearNames.map(({ studyId }) => review.studies.indexOf(studyId!)))];
}

/** Stores and rates these rows of findings. */
async function rate(made: Meanings, ...titled: object[]): Promise<void> {
  const rows = titled.map((row, at) => ({ id: `r${at}`, ...row }));
  const { id } = await made.post('grade-tables', { definition: { interventionId: 'i0', comparatorId: 'i1', rows } });
  for (const row of await findingRows(made))
    await made.post(`grade-tables/${id}/rate`, { ...seen(row), judgement: judgement() });
}

const findingRows = async ({ review }: Meanings) => (await summaryOf(review)).tables[0]!.rows;

async function changesSince(made: Meanings, version: { id: string }) {
  const { corrections, analyses }: Schemas['ReviewChanges'] = await made.get(`versions/${version.id}/changes`);
  return { corrections, analyses: analyses.map(({ status }) => status) };
}

test('a judgement inside a table is of that table alone', async () => {
  const pain: Listed = { id: 'p', label: 'Pain', outcome: { type: 'meanSd', unit: 'mm', direction: 'lower' } };
  const inMm = (drug: number) => means({ listed: 'p', biasOverall: 'Low' }, drug, 40);
  const otherScale = means({ listed: 'p', scale: 'SF-36', direction: 'higher', biasOverall: 'High' }, 70, 60);
  const made = await sorted([pain], [trial(inMm(30), otherScale), trial(inMm(38))], JUDGED_IN_TABLES);
  const id = await made.analyse('Pain', 'MD', { unit: 'mm', withoutHighRisk: true });
  assert.equal(Number((await pooled(made.review, id)).pooled!.estimate), -6);
  assert.deepEqual(await risks(made, id), ['Low', 'Low']);
});

test('a judgement that names no result of its study is a finding, until its name is corrected', async () => {
  const judged = (assessed: string) => ({
    ...trial({ ...died(20, 40), time: '12 weeks' }),
    more: { assessed: { instances: [{ assessed, biasOverall: 'High' }] } },
  });
  const made = await sorted([death], [judged('Death at 12 weeks'), judged('Death (12 weeks)')]);
  const id = await made.analyse('Death', 'RR', { times: ['12 weeks'] });
  assert.deepEqual(await unclearStudies(made), [1]);
  assert.match((await made.findings('unclearName')).join(), /Death \(12 weeks\)/);
  assert.deepEqual(await unclearIn(made, id), [1]);

  await made.correct(1, { assessed: { 'Death (12 weeks)': 'Death at 12 weeks' } });
  assert.deepEqual(await risks(made, id), ['High', 'High']);
  assert.deepEqual([await unclearStudies(made), await unclearIn(made, id)], [[], []]);
});

test('a subgroup keeps its studies, its row of findings and its rating when its option is relabelled', async () => {
  const made = await sorted([death], SETTINGS, setting('Hospital'));
  const subgroups = { subgroupQuestionId: 'setting', subgroups: [{ name: 'Hospital' }], onlyListedSubgroups: true };
  const analysisId = await made.analyse('Death', 'RR', subgroups);
  await rate(made, { outcome: 'Death: Hospital', analysisId, subgroup: 'Hospital' });
  const [rated] = await findingRows(made);
  const version = await made.post('versions', { name: 'First' });

  for (const [hospital, home] of [
    ['Inpatient', 'Home'],
    ['Home', 'Hospital'],
  ] as const) {
    await made.list([death], setting(hospital, home));
    assert.deepEqual(await estimates(made, analysisId), [0.5, 0.75]);
    assert.equal((await pooled(made.review, analysisId)).subgroups[0]!.name, hospital);
    const [row] = await findingRows(made);
    assert.deepEqual([row!.outcome, row!.state, row!.pooled], [`Death: ${hospital}`, 'current', rated!.pooled]);
    assert.deepEqual(await changesSince(made, version), { corrections: [], analyses: ['unchanged'] });
  }
});

for (const [how, outcomes] of [
  ['renamed', [named(death, 'Mortality'), cure]],
  ['swapped', SWAPPED],
] as const)
  test(`two reviewers agree although their outcomes were ${how} between them`, async () => {
    const review = await Review.create(daemon);
    await review.addForm({ target: 2 }, questionsOf([death, cure]));
    await review.addStudies([{ customId: 'S0' }]);
    // The console names a table like the outcome that was picked for it.
    const extracted = ([first, second]: readonly Listed[]) =>
      treeOf(trial(died(20, 40, { outcome: first!.label }), counts({ listed: 'b', outcome: second!.label }, 60, 30)));
    await complete(review, await review.member('reviewer'), review.studies[0]!, extracted([death, cure]));
    await republish(review, questionsOf([...outcomes]));
    await complete(review, await review.member('reviewer'), review.studies[0]!, extracted(outcomes), 2);

    const { view } = await start(review.admin, taskPath(review));
    assert.equal(view.rows.filter(({ agreed }) => !agreed).length, 0);
  });

test('a control mark that contradicts the sorting is a finding, until the study has an exception', async () => {
  const first = { arms: ['Group A', 'Group B'], tables: [died(10, 40)] };
  const made = await Meanings.of(daemon, [death], [first]);
  await made.sortArms(['Group A'], ['Group B']);
  const id = await made.analyse('Death', 'RR');
  await made.add([{ ...first, arms: ['Group B', 'Group A'] }]);
  assert.deepEqual(await estimates(made, id), [0.25, 4]);
  assert.deepEqual(await unclearStudies(made), [1]);
  assert.deepEqual(await unclearIn(made, id), [1]);
  assert.match((await pooled(made.review, id)).forestSvg!, /Caution: .*whose control/s);

  const { sorting }: Schemas['AnalysisList'] = await made.get('analyses');
  const studyId = made.review.studies[1];
  sorting.arms.push(
    { arm: 'Group B', studyId, interventionId: 'i0' },
    { arm: 'Group A', studyId, interventionId: 'i1' },
  );
  await made.post('interventions', { sorting });
  assert.deepEqual(await estimates(made, id), [0.25, 0.25]);
  assert.deepEqual([await unclearStudies(made), await unclearIn(made, id)], [[], []]);
  assert.doesNotMatch((await pooled(made.review, id)).forestSvg!, /whose control/);
});

test('“Total” beside other subgroups is a finding, and a subgroup once the analysis lists it', async () => {
  const knees = trial(died(10, 40, { subgroup: 'Total' }), died(30, 20, { subgroup: 'Partial' }));
  const made = await sorted([death], [knees], [ask('subgroup', 'text', 'outcome')]);
  const id = await made.analyse('Death', 'RR');
  assert.deepEqual(await unclearStudies(made), [0]);
  assert.deepEqual(await unclearIn(made, id), [0]);

  await update(made, id, { subgroupsWithin: 'participants', subgroups: [{ name: 'Total' }, { name: 'Partial' }] });
  assert.deepEqual(
    (await pooled(made.review, id)).rows
      .sort((a, b) => a.position - b.position)
      .map(({ subgroup, estimate }) => `${subgroup} ${Number(estimate)}`),
    ['Total 0.25', 'Partial 1.5'],
  );
  assert.deepEqual([await unclearStudies(made), await unclearIn(made, id)], [[], []]);
});

const weight: Listed = { id: 'w', label: 'Birth weight', outcome: { type: 'meanSd', unit: 'g', direction: 'higher' } };
const weighed = (time: string, drug: number) => trial({ ...means({ listed: 'w' }, drug, 3000), time });

test('an outcome that has only results on “Day 0” is proposed, and pooled once it is saved', async () => {
  const made = await sorted([weight], [weighed('Day 0', 3010), weighed('Day 0', 3020)]);
  const { proposals } = await proposed(made.review);
  assert.deepEqual(
    proposals.map(({ definition }) => [definition.outcomes, definition.times]),
    [[['Birth weight'], ['Day 0']]],
  );
  const { id } = await made.post('analyses', { definition: proposals[0]!.definition });
  assert.deepEqual(await estimates(made, id), [10, 20]);
  assert.deepEqual(await unclearStudies(made), []);
});

test('a study that is left out because its time reads as a baseline is a finding, until that is listed', async () => {
  const made = await sorted([weight], [weighed('Day 1', 3010), weighed('Day 0', 3020)]);
  const id = await made.analyse('Birth weight', 'MD', { unit: 'g', times: ['Day 1'] });
  assert.deepEqual(await estimates(made, id), [10]);
  assert.deepEqual(await unclearStudies(made), [1]);

  await update(made, id, { times: ['Day 1', 'Day 0'] });
  assert.deepEqual(await estimates(made, id), [10, 20]);
  assert.deepEqual(await unclearStudies(made), []);
});

for (const how of ['linked to', 'merged into'])
  test(`an excluded trial stays out when it is ${how} its full report`, async () => {
    const made = await sorted([death], [trial(died(20, 40)), trial(died(4, 40))]);
    const { review } = made;
    const id = await made.analyse('Death', 'RR', {
      exclusions: [{ studyId: review.studies[1], reason: 'Fabricated' }],
    });
    await made.add([trial(died(4, 40))]);
    const [, excluded, report] = review.studies as [string, string, string];
    if (how === 'linked to') await made.post(`studies/${excluded}/link`, { mainReportId: report });
    else await merge(review, excluded, report);
    await approve(review);
    assert.deepEqual(await reasons(made, id), ['pooled', 'excluded']);
    assert.deepEqual(await estimates(made, id), [0.5]);
  });

test('a title follows a rename only where it is the outcome’s label', async () => {
  const made = await sorted([death], [trial(died(20, 40))]);
  const rows = [];
  for (const name of ['Death', 'Death at 1 year', 'Death, cardiac', 'Death at home'])
    rows.push({ outcome: name, analysisId: await made.analyse('Death', 'RR', { name }) });
  await rate(made, ...rows);
  await made.list([named(death, 'All-cause mortality')]);

  const titles = ['All-cause mortality', 'All-cause mortality at 1 year', 'Death, cardiac', 'Death at home'];
  const { items }: Schemas['AnalysisList'] = await made.get('analyses');
  assert.deepEqual(
    (await findingRows(made)).map(({ outcome }) => outcome),
    titles,
  );
  assert.deepEqual(
    items.map(({ definition }) => definition.name),
    titles,
  );
});

/** One study is extracted before Death becomes Mortality, and one after. */
async function renamedHalfway(): Promise<Meanings> {
  const made = await sorted([death], [trial(died(20, 40, { outcome: 'Death' }), counts({ outcome: 'Rash' }, 5, 6))]);
  await made.add([trial(counts({ outcome: 'Death' }, 10, 40))]);
  await rate(made, { outcome: 'Death', analysisId: await made.analyse('Death', 'RR') });
  await made.list([named(death, 'Mortality')]);
  await made.add([trial(died(30, 40, { outcome: 'Mortality' }))]);
  return made;
}

test('counts have a renamed outcome once, under its present name', async () => {
  const made = await renamedHalfway();
  const counted = { formId: made.review.form, ...by('outcome') };
  const { id } = await made.post('syntheses', { definition: { name: 'Outcomes', counts: counted } });
  assert.deepEqual(totalsOf((await made.get(`syntheses/${id}/result`)).counts.rows), ['Mortality 3', 'Rash 1']);
});

test('effects.csv has a renamed outcome under its present name, whether it was picked or typed', async () => {
  const { review } = await renamedHalfway();
  assert.deepEqual(cells(await exported(review, 'effects.csv'), 'outcome', 'ai').sort(), [
    'Mortality|10',
    'Mortality|20',
    'Mortality|30',
    'Rash|5',
  ]);
});

test('results.csv has the present name of an outcome, whether it was picked or typed', async () => {
  const rows = cells(await exported((await renamedHalfway()).review, 'results.csv'), 'outcome', 'listed');
  assert.deepEqual([...new Set(rows)].sort(), ['Mortality|', 'Mortality|Mortality', 'Rash|', '|']);
});

test('analyses.csv has the present names', async () => {
  const stored = (await archive((await renamedHalfway()).review)).cells('analyses.csv', 'kind', 'json');
  const definitionOf = (kind: string) =>
    JSON.parse(stored.find((row) => row.startsWith(kind))!.slice(kind.length + 1)).definition;
  const { name, outcomes } = definitionOf('analysis');
  assert.deepEqual([name, outcomes], ['Mortality at 1 year', ['Mortality']]);
  assert.equal(definitionOf('grade_table').rows[0].outcome, 'Mortality');
});

for (const [what, settings] of Object.entries({
  'subgroups by outcome': { outcomes: ['Death', 'Stroke'], subgroupsWithin: 'outcome' },
  'subgroups by an option': { subgroupQuestionId: 'setting' },
  'a moderator': { moderators: ['setting'] },
}))
  test(`new labels do not outdate an outside result with ${what}, but a new number does`, async () => {
    const studies = SETTINGS.map((study) => ({ ...study, tables: [...study.tables, counts({ listed: 's' }, 5, 9)] }));
    const made = await sorted([death, stroke], studies, setting('Hospital'));
    const id = await computedFromRows(made.review, await made.analyse('Death', 'RR', settings));
    const isOutdated = async () => (await outsideResult(made.review, id)).outside!.outdated;
    await made.list([named(death, 'Mortality'), stroke], setting('Inpatient'));
    assert.equal(await isOutdated(), false);
    await made.list([named(death, 'Stroke'), named(stroke, 'Death')], setting('Home', 'Hospital'));
    await made.extend(0, []);
    assert.equal(await isOutdated(), false);
    await made.correct(0, { events: { 20: 21 } });
    assert.equal(await isOutdated(), true);
  });

test('a removed outcome keeps its event, also when another takes its name', async () => {
  const survival: Listed = { ...death, label: 'Survival', outcome: { ...death.outcome, direction: 'higher' } };
  const made = await sorted([survival, cure], [BOTH]);
  const id = await made.analyse('Survival', 'RR', { better: 'higher' });
  const plot = async () => {
    const result = await pooled(made.review, id);
    return [result.analysis.definition.outcomes, await estimates(made, id), result.event, sidesOf(result)[0]];
  };
  await made.list([cure]);
  assert.deepEqual(await plot(), [['Survival'], [0.5], 'death', 'Favours Drug']);
  await made.list([named(cure, 'Survival')]);
  assert.deepEqual(await plot(), [['Survival (removed)'], [0.5], 'death', 'Favours Drug']);
  await update(made, id, { ids: undefined });
  assert.deepEqual(await plot(), [['Survival (removed)'], [0.5], 'death', 'Favours Drug']);
});

test('a typed outcome stays apart from a listed one that takes its name', async () => {
  const made = await sorted([death], [trial(died(20, 40), counts({ outcome: 'Rash' }, 30, 10))]);
  const [listed, typed] = [await made.analyse('Death', 'RR'), await made.analyse('Rash', 'RR')];
  await made.list([named(death, 'Rash')]);
  assert.deepEqual([await estimates(made, listed), await estimates(made, typed)], [[0.5], [3]]);
  assert.deepEqual((await pooled(made.review, typed)).analysis.definition.outcomes, ['Rash (typed)']);
});

test('a definition that was read before a swap keeps its outcome when it is sent back with its ids', async () => {
  const made = await sorted([death, cure], [BOTH]);
  const id = await made.analyse('Death', 'RR');
  const { definition } = (await pooled(made.review, id)).analysis;
  await made.list(SWAPPED);
  await made.post(`analyses/${id}`, { baseVersion: 1, definition });
  assert.deepEqual(await estimates(made, id), [0.5]);
  await made.post(`analyses/${id}`, { baseVersion: 2, definition: { ...definition, ids: undefined } });
  assert.deepEqual(await estimates(made, id), [2]);
});

for (const [where, kind] of [
  ['inside an arm', 'unit'],
  ['as a text answer', 'text'],
] as const)
  test(`an outcome that is typed ${where} stays with its outcome when its name is reused`, async () => {
    const unit = kind === 'unit' ? 'harm' : 'arm';
    const questions = [
      ask('harm', kind, 'arm', { measures: 'outcome' }),
      ask('when', 'text', unit, { measures: 'time' }),
      ask('harmed', 'integer', unit, { measures: 'events' }),
      ask('exposed', 'integer', unit, { measures: 'participants' }),
    ];
    const armOf = (arm: string, harmed: number): Tree => {
      const result = { harm: 'Death', when: '1 year', harmed, exposed: 100 };
      const results = kind === 'unit' ? { harm: { instances: [result] } } : result;
      return { $id: randomUUID(), arm, control: arm === 'Placebo', ...results };
    };
    const typed = { ...trial(), more: { arm: { instances: [armOf('Drug', 10), armOf('Placebo', 40)] } } };
    const made = await sorted([death, cure], [BOTH, typed], questions);
    const [deaths, cures] = [await made.analyse('Death', 'RR'), await made.analyse('Cure', 'RR')];
    const plots = async () => [await estimates(made, deaths), await estimates(made, cures)];
    assert.deepEqual(await plots(), [[0.5, 0.25], [2]]);
    await made.list([named(death, 'Mortality'), named(cure, 'Death')]);
    assert.deepEqual(await plots(), [[0.5, 0.25], [2]]);
    await made.correct(1, { harmed: { 10: 30 } });
    assert.deepEqual(await plots(), [[0.5, 0.75], [2]]);
  });

for (const order of ['before', 'after'])
  test(`judgements stay with their outcomes when their ticked options are swapped ${order} the list`, async () => {
    const ticked = (first: string, second: string) => [
      {
        ...JUDGED[0],
        kind: 'multichoice',
        split: true,
        options: options('Death', 'Cure').map(({ id }, at) => ({ id, label: [first, second][at] })),
      },
      { ...choice('biasOverall', undefined, 'Low', 'High'), parent: { questionId: 'assessed' } },
    ];
    const judged = (element: string, biasOverall: string) =>
      flatten({ assessed: true, biasOverall }, [{ question: 'assessed', element }]);
    const made = await sorted([death, cure], [BOTH], ticked('Death', 'Cure'));
    await made.extend(0, [...judged('death', 'High'), ...judged('cure', 'Low')]);
    const [deaths, cures] = [await made.analyse('Death', 'RR'), await made.analyse('Cure', 'RR')];
    const both = async () => [...(await risks(made, deaths)), ...(await risks(made, cures))];

    if (order === 'before') await made.list([death, cure], ticked('Cure', 'Death'));
    else await made.list(SWAPPED, ticked('Death', 'Cure'));
    assert.deepEqual(await both(), ['High', 'Low']);
    await made.list(SWAPPED, ticked('Cure', 'Death'));
    assert.deepEqual(await both(), ['High', 'Low']);
    await made.correct(0, { events: { 20: 10 } });
    assert.deepEqual(await both(), ['High', 'Low']);
  });

test('an analysed result that was typed is not said to be left out after a rename', async () => {
  const twoControls = { arms: ['Drug', 'Sham', 'Placebo'], controls: 2 };
  const made = await Meanings.of(
    daemon,
    [death],
    [{ ...twoControls, tables: [counts({ outcome: 'Death' }, 20, 30, 40)] }],
    [],
  );
  await made.sortArms(['Drug'], ['Placebo'], ['Sham']);
  assert.notDeepEqual(await made.findings('leftOut'), []);
  await made.analyse('Death', 'RR');
  assert.deepEqual(await made.findings('leftOut'), []);
  await made.list([named(death, 'Mortality')]);
  assert.deepEqual(await made.findings('leftOut'), []);
});

for (const order of ['before', 'after'])
  test(`the first analysis brings no corrections if names were swapped ${order} the version`, async () => {
    const made = await sorted([death, cure], [BOTH, trial(counts({ outcome: 'Death' }, 10, 40))]);
    if (order === 'before') await made.list(SWAPPED);
    const version = await made.post('versions', { name: 'First' });
    if (order === 'after') await made.list(SWAPPED);
    const id = await made.analyse('Cure', 'RR');
    assert.deepEqual(await estimates(made, id), [0.5, 0.25]);
    assert.deepEqual(await changesSince(made, version), { corrections: [], analyses: ['added'] });
  });

test('the bias tables print the present name of a typed outcome that holds a judgement', async () => {
  const typed = trial(
    counts({ outcome: 'Death', biasOverall: 'High' }, 20, 40),
    counts({ outcome: 'Cure', biasOverall: 'Low' }, 60, 30),
  );
  const made = await sorted([death, cure], [typed], JUDGED_IN_TABLES);
  await made.list([named(death, 'Mortality'), named(cure, 'Death')]);
  for (const name of ['risk-of-bias.csv', 'risk-of-bias-robvis.csv']) {
    const rows = (await exported(made.review, name)).match(/\(.*\),\w+/g);
    assert.deepEqual(rows!.sort(), ['(Death),Low', '(Mortality),High'], name);
  }
  assert.match(await exported(made.review, 'risk-of-bias-traffic-light.svg'), /Mortality/);
});

test('a row of findings keeps a title of its own, whatever the outcomes are called later', async () => {
  const made = await sorted([death], [trial(died(20, 40))]);
  const titles = ['All-cause mortality', 'Serious harm'];
  const rows = [];
  for (const outcome of titles) rows.push({ outcome, analysisId: await made.analyse('Death', 'RR') });
  await rate(made, ...rows);
  await made.list([named(death, 'All-cause mortality'), named(stroke, 'Serious harm')]);
  await made.list([named(death, 'All-cause mortality'), named(stroke, 'Rash')]);
  assert.deepEqual(
    (await findingRows(made)).map(({ outcome }) => outcome),
    titles,
  );
});

test('a time that is deleted from its list and added again is the same time', async () => {
  const times = (id: string) => [
    { ...ask('time', 'choice', 'outcome'), id: 'visit', options: [{ id, label: 'Late' }] },
  ];
  const at = (visit: string, drug: number) => trial(died(drug, 40, { visit }));
  const made = await sorted([death], [at('first', 20)], times('first'));
  await made.list([death], times('second'));
  await made.add([at('second', 30)]);
  const id = await made.analyse('Death', 'RR', { times: ['Late, 1 year'] });
  assert.deepEqual(await estimates(made, id), [0.5, 0.75]);
});

test('a version is unchanged when a removed option that it printed gets its label back', async () => {
  const made = await sorted([death], SETTINGS, setting('Hospital'));
  await made.analyse('Death', 'RR', { subgroupQuestionId: 'setting' });
  const only = (label: string) => [{ ...setting('')[0], options: [{ id: 'home', label }] }];
  await made.list([death], only('Hospital'));
  const version = await made.post('versions', { name: 'First' });
  await made.list([death], only('Home'));
  assert.deepEqual(await changesSince(made, version), { corrections: [], analyses: ['unchanged'] });
});

test('a choice stays when one of its arms leaves the comparison', async () => {
  const inMm = (scale: string, drug: number) => means({ listed: 'w', scale }, drug, drug, 3000);
  const study = { arms: ['Low', 'High', 'Placebo'], tables: [inMm('g', 3010), inMm('oz', 3020)] };
  const made = await Meanings.of(daemon, [weight], [study]);
  await made.sortArms(['Low', 'High'], ['Placebo']);
  const id = await made.analyse('Birth weight', 'MD', { unit: 'g', scales: [{ unit: 'oz', factor: '1' }] });
  const [{ id: studyId, options, optionKeys }] = (await pooled(made.review, id)).studies as [Schemas['AnalysisStudy']];
  const at = options.findIndex((name) => name.endsWith('oz'));
  const ids = [{ name: options[at], id: optionKeys![at] }];
  await update(made, id, { choices: [{ studyId, results: [options[at]], ids }] });
  for (const [stays, leaves] of [
    ['Low', 'High'],
    ['High', 'Low'],
  ] as const) {
    await made.sortArms([stays], ['Placebo'], [leaves]);
    assert.deepEqual(await estimates(made, id), [20]);
  }
});

test('an analysis with more names than can be stored is refused', async () => {
  const made = await sorted([death], [trial(died(20, 40))]);
  const subgroups = Array.from({ length: 45 }, (_, at) => ({
    name: `G${at}`,
    includes: Array.from({ length: 500 }, (_, each) => `${at}-${each}`),
  }));
  await assert.rejects(made.analyse('Death', 'RR', { subgroupsWithin: 'participants', subgroups }), /SizeLimit/);
});

test('arms that exchange their names were mixed up, and a control mark that stays behind is a finding', async () => {
  const made = await sorted([death], [trial(died(20, 40)), trial(died(40, 10))]);
  const id = await made.analyse('Death', 'RR');
  const version = await made.post('versions', { name: 'First' });
  await made.correct(1, { arm: { Drug: 'Placebo', Placebo: 'Drug' } });
  assert.deepEqual(await estimates(made, id), [0.5, 0.25]);
  assert.deepEqual(await unclearStudies(made), [1]);
  const { analyses, corrections } = await changesSince(made, version);
  assert.deepEqual([analyses, corrections.length], [['changed'], 2]);
});

test('names that differ only in their capitals do not block the approval', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 2 }, questionsOf([death]));
  await review.addStudies([{ customId: 'S0' }]);
  for (const arm of ['drug', 'Drug']) {
    const answers = treeOf({ arms: [arm, 'Placebo'], tables: [died(20, 40)] });
    await complete(review, await review.member('reviewer'), review.studies[0]!, answers);
  }
  await approve(review);
  assert.deepEqual(cells(await exported(review, 'effects.csv'), 'treatment', 'ai'), ['Drug|20']);
});

test('an exclusion returns to its trial when a link is undone, although the analysis was saved meanwhile', async () => {
  const made = await sorted([death], [trial(died(20, 40)), trial(died(4, 40))]);
  const [other, excluded] = made.review.studies as [string, string];
  const id = await made.analyse('Death', 'RR', { exclusions: [{ studyId: excluded, reason: 'Fabricated' }] });
  await made.post(`studies/${excluded}/link`, { mainReportId: other });
  await update(made, id, { hartungKnapp: true });
  assert.deepEqual([await reasons(made, id), await unclearIn(made, id)], [['excluded'], [0]]);
  await made.post(`studies/${excluded}/unlink`, { mainReportId: other });
  assert.deepEqual([await reasons(made, id), await unclearIn(made, id)], [['pooled', 'excluded'], []]);
});

for (const how of ['link', 'merge'])
  test(`an exclusion that a ${how} moves to another study is no change of the definition`, async () => {
    const made = await sorted([death], [trial(died(20, 40)), trial(died(10, 40)), trial(died(4, 40))]);
    const [, other, excluded] = made.review.studies as [string, string, string];
    await made.analyse('Death', 'RR', { exclusions: [{ studyId: excluded, reason: 'Fabricated' }] });
    const version = await made.post('versions', { name: 'First' });
    if (how === 'link') await made.post(`studies/${excluded}/link`, { mainReportId: other });
    else await merge(made.review, excluded, other);

    const { analyses }: Schemas['ReviewChanges'] = await made.get(`versions/${version.id}/changes`);
    const steps = analyses[0]!.steps.map(({ kind, studies }) => [kind, studies.map(({ id }) => id)]);
    assert.deepEqual(steps, [['corrected', [other]]]);
  });

test('the longest labels leave a table of findings readable', async () => {
  const made = await sorted([death], SETTINGS, setting('Hospital'));
  const analysisId = await made.analyse('Death', 'RR', { subgroupQuestionId: 'setting' });
  await rate(made, { outcome: 'Death at 1 year: Hospital', analysisId, subgroup: 'Hospital' });
  const [outcome, option] = ['D'.repeat(LONGEST_LABEL), 'H'.repeat(LONGEST_LABEL)];
  const [{ id, version, definition }] = (await made.get('grade-tables')).items;
  await made.list([named(death, outcome)], setting(option));
  await made.post(`grade-tables/${id}`, { baseVersion: version, definition });

  const [row] = await findingRows(made);
  assert.equal(row!.state, 'current');
  assert.match(row!.outcome, /^D{200}/);
});

/** The first trial stays in. The last is left out, and then linked to the second. */
async function linkedExclusion(more: (other: string) => object[] = () => []) {
  const made = await sorted([death], [trial(died(20, 40)), trial(died(10, 40)), trial(died(4, 40))]);
  const [, other, excluded] = made.review.studies as [string, string, string];
  const exclusions = [{ studyId: excluded, reason: 'Fabricated' }, ...more(other)];
  const id = await made.analyse('Death', 'RR', { exclusions });
  const version = await made.post('versions', { name: 'First' });
  await made.post(`studies/${excluded}/link`, { mainReportId: other });
  const unlink = () => made.post(`studies/${excluded}/unlink`, { mainReportId: other });
  return { made, id, version, exclusions, excluded, unlink };
}

test('two exclusions keep their reasons through a link and a save, which is no amendment', async () => {
  const { made, id, exclusions, unlink } = await linkedExclusion((studyId) => [{ studyId, reason: 'Wrong dose' }]);
  await markProtocol(made.review);
  await update(made, id, { name: 'Deaths' });
  assert.match((await pooled(made.review, id)).studies[1]!.explanation!, /Wrong dose/);
  await unlink();
  assert.deepEqual((await pooled(made.review, id)).analysis.definition.exclusions, exclusions);
  assert.deepEqual((await made.get('protocol')).amendments, []);
});

test('a definition that was read during a link leaves out the same trial after it is undone', async () => {
  const { made, id, unlink } = await linkedExclusion();
  const { definition } = (await pooled(made.review, id)).analysis;
  const copy = await made.post('analyses', { definition });
  await unlink();
  await made.post(`analyses/${id}`, { baseVersion: 1, definition });
  assert.deepEqual(await reasons(made, id), ['pooled', 'pooled', 'excluded']);
  assert.deepEqual(await reasons(made, copy.id), ['pooled', 'pooled', 'excluded']);
});

test('an analysis is unchanged once the study that a link left out is put back', async () => {
  const { made, id, version, excluded } = await linkedExclusion();
  assert.deepEqual((await pooled(made.review, id)).studies[1]!.excludedReportIds, [excluded]);
  await update(made, id, { exclusions: [] });
  assert.deepEqual((await changesSince(made, version)).analyses, ['unchanged']);
});

test('the manuscript follows an exclusion to another study', async () => {
  const { made, excluded, unlink } = await linkedExclusion();
  const manuscript = async () => (await made.review.admin.get(`${made.review.path}/exports/manuscript.md`)).text;
  assert.match(await manuscript(), /risk ratio[^.]* 0\.50\b/);
  await unlink();
  await made.post(`studies/${excluded}/link`, { mainReportId: made.review.studies[0] });
  assert.match(await manuscript(), /risk ratio[^.]* 0\.25\b/);
});

for (const [what, kind] of [
  ['putting a study back', 'definition'],
  ['undoing its link', 'corrected'],
])
  test(`${what} after a version is a step of the kind “${kind}”`, async () => {
    const { made, id, unlink } = await linkedExclusion();
    const version = await made.post('versions', { name: 'Second' });
    await (kind === 'definition' ? update(made, id, { exclusions: [] }) : unlink());
    const { analyses }: Schemas['ReviewChanges'] = await made.get(`versions/${version.id}/changes`);
    const steps = analyses[0]!.steps.map((step) => [step.kind, step.studies.map((study) => study.id)]);
    assert.deepEqual(steps, [[kind, [made.review.studies[1]]]]);
  });

test('a new study that is left out through its report changes nothing', async () => {
  const made = await sorted([death], [trial(died(20, 40))]);
  const id = await made.analyse('Death', 'RR');
  const version = await made.post('versions', { name: 'First' });
  await made.add([trial(died(4, 40)), trial(died(4, 40))]);
  const [, main, report] = made.review.studies;
  await update(made, id, { exclusions: [{ studyId: report, reason: 'Fabricated' }] });
  await made.post(`studies/${report}/link`, { mainReportId: main });
  assert.deepEqual((await changesSince(made, version)).analyses, ['unchanged']);
});

test('one typed name that meant two outcomes to two reviewers is a finding', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 2 }, questionsOf([death, cure]));
  await review.addStudies([{ customId: 'S0' }]);
  const typed = treeOf(trial(counts({ outcome: 'Death' }, 20, 40)));
  await complete(review, await review.member('reviewer'), review.studies[0]!, typed);
  await republish(review, questionsOf(SWAPPED));
  await complete(review, await review.member('reviewer'), review.studies[0]!, typed, 2);
  await approve(review);
  const post = (path: string, request: object) => body(review.admin.post(`${review.path}/${path}`, request));
  const { sorting, proposals } = await proposed(review);
  const { id } = await post('analyses', { definition: proposals[0]!.definition, sorting });
  assert.match((await pooled(review, id)).unclearNames![0]!.text, /two outcomes have had/);
});

test('a typed name still waits when an outcome is renamed to it', async () => {
  const made = await sorted([death, cure], [BOTH, trial(counts({ outcome: 'Survival' }, 5, 6))]);
  const id = await made.analyse('Cure', 'RR');
  await made.list([death, named(cure, 'Survival')]);
  assert.deepEqual(await reasons(made, id), ['pooled', 'unsortedOutcome']);
});

test('an outcome was not sought in a study that came after its removal', async () => {
  const made = await sorted([death, cure], [BOTH]);
  const id = await made.analyse('Cure', 'RR');
  await made.list([death]);
  await made.add([trial(died(20, 40))]);
  assert.deepEqual(await reasons(made, id), ['pooled', 'notSought']);
});

test('an outcome stays sought in a study that is corrected after its removal', async () => {
  const made = await sorted([death, cure], [BOTH, trial(died(20, 40))]);
  const id = await made.analyse('Cure', 'RR');
  await made.list([death]);
  await made.correct(1, { events: { 20: 21 } });
  assert.deepEqual(await reasons(made, id), ['pooled', 'notReported']);
});

test('an outcome that is given the name of another stays apart from it, and is a finding', async () => {
  const made = await sorted([stroke, death], [trial(died(20, 40), counts({ listed: 's' }, 60, 30))]);
  const ids = [await made.analyse('Death', 'RR'), await made.analyse('Stroke', 'RR')];
  await made.list([named(stroke, 'death'), death]);
  assert.deepEqual(await Promise.all(ids.map((id) => estimates(made, id))), [[0.5], [2]]);
  assert.deepEqual((await pooled(made.review, ids[1]!)).analysis.definition.outcomes, ['death (2)']);
  await update(made, ids[1]!, { name: 'Saved again' });
  assert.deepEqual(await estimates(made, ids[1]!), [2]);
  assert.deepEqual(await made.findings('sameOutcomeName'), ['sameOutcomeName: Two outcomes are called “death”.']);
  await made.list([stroke, death]);
  assert.deepEqual(await made.findings('sameOutcomeName'), []);
});

test('a choice and a title stay with their outcome when another one is called like their start', async () => {
  const made = await sorted([death, cure], [trial(died(20, 40), died(10, 40, { scale: 'Per protocol' }))]);
  const choices = [{ studyId: made.review.studies[0], results: ['Death, 1 year, events'] }];
  const id = await made.analyse('Death', 'RR', { name: 'Death, 1 year', outcomes: ['Death', 'Cure'], choices });
  const { composedNames } = (await pooled(made.review, id)).analysis;
  assert.deepEqual(composedNames!.items, [
    { name: 'Death, 1 year', outcome: 'Death' },
    { name: 'Death, 1 year, events', outcome: 'Death' },
  ]);
  await made.list([death, named(cure, 'Death, 1 year')]);
  await update(made, id, { hartungKnapp: true });
  await made.list([named(death, 'Mortality'), cure]);
  const { definition } = (await pooled(made.review, id)).analysis;
  assert.deepEqual(
    [definition.name, definition.choices![0]!.results],
    ['Mortality, 1 year', ['Mortality, 1 year, events']],
  );
  assert.deepEqual(await estimates(made, id), [0.5]);
});

test('a row of findings follows its arm when the name of that is corrected', async () => {
  const made = await sorted([death], [trial(died(20, 40))]);
  const analysisId = await made.analyse('Death', 'RR', { subgroupsWithin: 'arm' });
  await rate(made, { outcome: 'Death: Drug', analysisId, subgroup: 'Drug' });
  await made.renameArms(0, { Drug: 'Aspirin' });
  const [row] = await findingRows(made);
  assert.equal(row!.outcome, 'Death: Aspirin');
  assert.deepEqual([row!.problem, row!.state, Number(row!.pooled?.estimate)], [undefined, 'current', 0.5]);
});
