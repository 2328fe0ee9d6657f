// The summary of findings, from a proposal to an outdated rating. Its arithmetic and words are in tests/unit.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { confirm as analyse, pooled } from './support/analyses.js';
import { archive } from './support/archive.js';
import { Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { testData } from './support/data.js';
import { deleteProject, dump, load } from './support/dump.js';
import { analyseAll, deaths, gradedReview, judgement, seen, stateKind, summaryOf, type Row } from './support/grade.js';
import { ctl, dataOf } from './support/integrity.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { add, choice, QUESTIONS, reviewOf } from './support/outcome-form.js';
import { estimated, trial } from './support/pooling.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function tabled(review: Review, definition?: object) {
  definition ??= (await summaryOf(review)).proposals[0]!.definition;
  const { id } = await body(review.admin.post(`${review.path}/grade-tables`, { definition }));
  const path = `${review.path}/grade-tables/${id}`;
  const table = async (query = '') => (await summaryOf(review, query)).tables[0]!;
  return {
    path,
    table,
    row: async (at = 0) => (await table()).rows[at]!,
    rate: (row: Row, judged: object = judgement()) =>
      review.admin.post(`${path}/rate`, { ...seen(row), judgement: judged }),
    confirm: (by: Caller, row: Row) => by.post(`${path}/confirm`, seen(row)),
  };
}

const texts = ({ cells }: Row) =>
  cells.map(({ lines, marks }) => lines.join(' ') + marks.map((mark) => `^${mark}`).join(''));
async function refusal(request: ReturnType<Caller['post']>): Promise<string> {
  const { outcome, base, errors } = (await request).json;
  return [outcome, base, errors?.[0].pointer].filter(Boolean).join(' ');
}
const findings = async (review: Review): Promise<Schemas['ReviewFinding'][]> =>
  (await body(review.admin.get(`${review.path}/checks`))).findings.filter(({ kind }: { kind: string }) =>
    ['outdatedRating', 'rowWithoutResult'].includes(kind),
  );

/** The manuscript's two sections on certainty, as plain text. */
async function certaintyText(review: Review): Promise<string> {
  const { sections }: Schemas['Manuscript'] = await body(review.admin.get(`${review.path}/exports/manuscript.json`));
  const texts = JSON.stringify(sections.filter(({ id }) => id.startsWith('certainty'))).matchAll(/"text":"(.*?)"/g);
  return [...texts].map(([, text]) => text).join('');
}

test('a proposed table is rated and confirmed, and a new trial outdates its rating until somebody confirms it', async () => {
  const review = await gradedReview(daemon);
  const second = await review.member('reconciler');
  const { table, row, rate, confirm } = await tabled(review);
  const first = await row();
  assert.equal(first.pooled!.estimate, (await pooled(review, first.analysisId!)).pooled!.estimate);
  assert.deepEqual((await summaryOf(review)).proposals, []);

  const { stamp } = await body(
    rate(first, { ...judgement({ riskOfBias: [1, 'The largest trial was not blinded'] }), size: 'moderate' }),
  );
  // From metafor's REML fit of the three trials with events.
  assert.deepEqual(texts(await row()), [
    'Death at 12 weeks',
    '800 (4 randomised trials)^a',
    'RR 0.65 (0.50 to 0.85)',
    '250 per 1,000^b',
    '162 per 1,000 (124 to 212)',
    '88 fewer per 1,000 (126 fewer to 38 fewer) NNTB 12 (8 to 27)^c',
    'Moderate^d',
    'The intervention probably reduces the risk of [outcome].',
  ]);
  assert.deepEqual(
    (await table()).footnotes.slice(0, 4).map(({ text }) => text),
    [
      'This includes 1 study that gave no estimate (no events in either arm).',
      'This is the risk in all control arms together.',
      "The number needed to treat for an additional beneficial (NNTB) or harmful (NNTH) outcome applies to the risk in this row and the studies' follow-up (12 weeks).",
      'Rated down one level for risk of bias: The largest trial was not blinded.',
    ],
  );
  assert.equal(await refusal(rate(first)), 'StaleBase rating');
  assert.equal(await refusal(confirm(review.admin, await row())), 'AlreadyDecided');
  assert.match((await summaryOf(review)).methods.join(' '), /for 1 of the 2 outcomes.*no second author confirmed/);
  await body(confirm(second, await row()));
  assert.equal(await refusal(confirm(second, await row())), 'AlreadyDecided');
  assert.match((await summaryOf(review)).methods.join(' '), /and a second author confirmed it/);
  assert.deepEqual(await findings(review), []);

  assert.match(
    await certaintyText(review),
    /We used GRADE.*\[Rate the certainty for “Pain.*88 fewer per 1,000.*not blinded\./,
  );

  const earlier = await row();
  await add(review, [deaths(50, 30)]);
  const outdated = await row();
  assert.deepEqual([outdated.certaintyText, outdated.statement], ['Moderate (outdated)', undefined]);
  assert.match(await certaintyText(review), /\[Confirm the outdated ratings of certainty\..*We used GRADE/);
  assert.match(
    await certaintyText(review),
    /\[Confirm or change the outdated rating for “Death at 12 weeks”\..*Moderate \(outdated\)/,
  );
  assert.doesNotMatch(await certaintyText(review), /probably has|not blinded/);
  assert.equal(await refusal(rate(earlier)), 'StaleBase result');
  assert.equal(await refusal(confirm(second, earlier)), 'StaleBase result');
  const [finding] = await findings(review);
  assert.match(finding!.detail!, /^Death at 12 weeks \(Drug versus Placebo\): It was made for RR 0\.65 .* now RR 0\.8/);
  await body(review.admin.post(`${review.path}/checks/accept`, { findingId: finding!.id, reason: 'Later' }));
  assert.deepEqual(await findings(review), [finding]);
  assert.equal((await table(`?asOf=${stamp}`)).rows[0]!.certaintyText, 'Moderate');

  await body(confirm(second, outdated));
  const { state, rating, statement } = await row();
  assert.deepEqual([state, rating!.actorId, rating!.confirmedBy], ['current', second.id, undefined]);
  assert.match(statement!, /^Death at 12 weeks \(Drug versus Placebo\): the intervention probably reduces the risk/);
  assert.deepEqual(await findings(review), []);
  await verified(review);

  const kept = await table();
  assert.ok((await archive(review)).cells('analyses.csv', 'kind').includes('grade_table'));
  const dumped = dump(review);
  deleteProject(review);
  load(daemon, dumped, 0, '--keep-members');
  assert.deepEqual(await table(), kept);
});

test('a row outlives its analysis, and keeps its rating through edits that change no result', async () => {
  const review = await gradedReview(daemon);
  const { path, table, row, rate } = await tabled(review);
  const edit = async (change: (rows: Schemas['GradeRow'][]) => unknown) => {
    const { version, definition } = await table();
    change(definition.rows);
    return review.admin.post(path, { baseVersion: version, definition });
  };
  const states = async () => (await table()).rows.map(({ state }) => state).join(' ');
  await body(rate(await row()));
  await body(rate(await row(1)));
  await body(edit((rows) => Object.assign(rows[0]!, { outcome: 'Mortality', followUp: '12 weeks' })));
  assert.equal(await states(), 'current current');
  await body(edit((rows) => (rows[1]!.importantDifference = '15')));
  assert.equal(await states(), 'current outdated');
  assert.match(await certaintyText(review), /important effect to be 15 VAS \(Pain at 12 weeks\)\..*was taken to be 15/);
  await body(
    review.admin.post(`${path}/withdraw-rating`, { rowId: 'row2', baseVersion: (await row(1)).rating!.version }),
  );
  assert.equal(await states(), 'current unrated');

  const [death, pain] = (await body(review.admin.get(`${review.path}/analyses`))).items;
  const { interventionId: comparatorId, comparatorId: interventionId } = pain.definition;
  const definition = { ...pain.definition, interventionId, comparatorId };
  await body(review.admin.post(`${review.path}/analyses/${pain.id}`, { baseVersion: 1, definition }));
  await body(review.admin.post(`${review.path}/analyses/${death.id}/delete`, { baseVersion: 1 }));
  assert.deepEqual(
    (await findings(review)).map(({ kind, detail }) => `${kind}:${detail!.split(':')[1]}`),
    [
      'outdatedRating: The analysis of this outcome was deleted.',
      'rowWithoutResult: The analysis of this outcome now makes another comparison.',
    ],
  );
  assert.equal((await row()).pooled, undefined);
  assert.equal(
    await refusal(edit((rows) => rows.push({ id: 'x', outcome: 'Again', analysisId: death.id }))),
    'ValidationFailed /definition/rows/2/analysisId',
  );
  await body(edit((rows) => rows.shift()));
  assert.deepEqual((await body(review.admin.get(`${review.path}/grade-tables`))).items[0].ratings, []);
  assert.equal(await refusal(review.admin.post(`${path}/delete`, { baseVersion: 1 })), 'StaleBase table');
  await body(review.admin.post(`${path}/delete`, { baseVersion: (await table()).version }));
  assert.equal(await refusal(review.admin.post(`${path}/delete`, { baseVersion: 1 })), 'NotFound');
});

test('a review without analyses rates a narrative, and has at most 50 tables', async () => {
  const review = await Review.create(daemon);
  await review.addStudies([{ title: 'One' }, { title: 'Two' }, { title: 'Three' }]);
  const rows = [
    { id: 'a', outcome: 'Sleep', narrative: 'All three found longer sleep', studyCount: 3, participants: 1200 },
    { id: 'b', outcome: 'Cost', narrative: 'No study reported it.' },
  ];
  const { row, rate } = await tabled(review, { rows });
  assert.equal(
    await refusal(rate(await row(), judgement({ imprecision: [1] }))),
    'ValidationFailed /judgement/steps/3/reason',
  );
  await body(rate(await row(), judgement({ doseResponse: [1, 'Longer with each hour.'] }, 'nonRandomised')));
  assert.equal(
    texts(await row()).join('|'),
    'Sleep|1,200 (3 non-randomised studies)|Not pooled|–|–|–|Moderate^a^b|All three found longer sleep.',
  );
  assert.deepEqual([(await row(1)).certaintyText, (await summaryOf(review)).unratedCount], ['No evidence', 0]);
  assert.doesNotMatch(await certaintyText(review), /With the comparator/);
  const create = () => review.admin.post(`${review.path}/grade-tables`, { definition: { rows } });
  for (let count = 1; count < 50; count++) await body(create());
  assert.equal(await refusal(create()), 'SizeLimitExceeded');
});

async function imported(text: string | Uint8Array, answers: object[] = []): Promise<Review> {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const path = `/v1/project-imports?answers=${encodeURIComponent(JSON.stringify(answers))}`;
  const { id } = await body(admin.ask('POST', path, { text, headers: { 'Content-Type': 'application/octet-stream' } }));
  return Review.of(daemon, admin, id);
}

test('hazard ratios without arms get no conclusion from an outcome name, and a gap for the names', async () => {
  const sheet =
    'Study,Outcome,Measure,Estimate,Lower,Upper\nLund 2020,Overall survival,HR,0.70,0.50,0.98\nBerg 2019,Overall survival,HR,0.80,0.60,1.07\n';
  const review = await imported(sheet, [{ id: 'direction', value: 'lower' }]);
  const { row, rate } = await tabled(review);
  await body(rate(await row()));
  assert.match((await row()).statement!, /^Overall survival: the hazard ratio is about 0\.76/);
  assert.match(await certaintyText(review), /\[Name the intervention and the comparator/);
});

test('the table names its population and setting, and the text does not recite it', async () => {
  const review = await gradedReview(daemon);
  const { path, table, row, rate } = await tabled(review);
  const lines = async () => textOf(await manuscriptOf(review), 'certainty').split('\n');
  assert.match((await lines()).join('\n'), /^Summary of findings: .*\. \[Name the population and the setting\.\]$/m);

  const { version = 0, statements } = await body(review.admin.get(`${review.path}/protocol`));
  const stated = { ...statements, population: 'Adults with sepsis' };
  await body(review.admin.post(`${review.path}/protocol`, { baseVersion: version, statements: stated }));
  assert.equal((await table()).population, 'Adults with sepsis');
  assert.match((await lines()).join('\n'), /Population: Adults with sepsis\. \[Name the setting\.\]$/m);

  const definition = { ...(await table()).definition, population: 'Older adults', setting: 'Intensive care' };
  await body(review.admin.post(path, { baseVersion: 1, definition }));
  await body(rate(await row(0), { ...judgement({ riskOfBias: [1, 'Not blinded'] }), size: 'moderate' }));
  await body(rate(await row(1), { ...judgement({ riskOfBias: [1, 'Open'], imprecision: [1, 'Few'] }), size: 'large' }));
  const [, paragraph, caption] = await lines();
  assert.match(
    paragraph!,
    /^Table \d+ summarises the findings\. \[Give the words of the conclusion in the rating for “Death/,
  );
  assert.doesNotMatch(paragraph!, /probably/);
  assert.match(caption!, /\. Population: Older adults\. Setting: Intensive care\.$/);
  assert.match(
    textOf(await manuscriptOf(review), 'analysis-'),
    /\. The intervention probably reduces the risk of \[outcome\] \(moderate-certainty evidence\)\./,
  );
});

test('one outcome has one denominator, whatever its assumed risks', async () => {
  const review = await gradedReview(daemon);
  const { definition } = (await summaryOf(review)).proposals[0]!;
  const [death] = definition.rows;
  const risk = (label: string, per1000: string) => ({ label, per1000, source: 'A registry' });
  const rows = [
    { ...death, risks: [risk('Low', '1'), risk('High', '200')], importantPer1000: '0.5' },
    { ...death, id: 'again', risks: [risk('Typical', '100')] },
  ];
  const { table } = await tabled(review, { ...definition, rows });
  const [first, second] = (await table()).rows;
  assert.equal(texts(first!)[3]!.replace(/\^\w/g, ''), 'Low: 10 per 10,000 High: 2,000 per 10,000');
  assert.equal(first!.importantEffect, '5 per 10,000');
  assert.deepEqual([second!.effects[0]!.per, second!.effects[0]!.comparator], [10000, '1000']);
});

const { path: soreThroat, skip } = testData('reviews/sore-throat.rm5');
test('a published review gets each total once, and the six assumed risks of its own table', { skip }, async () => {
  const { table } = await tabled(await imported(readFileSync(soreThroat)));
  const { rows } = await table();
  assert.deepEqual(
    rows.filter(({ outcome }) => /^\d|day 3: blind/.test(outcome)),
    [],
  );
  // By their numbers of participants: sore throat on days 3 and 7, rheumatic fever, nephritis, quinsy and otitis.
  const published = { 3621: '0.66', 2974: '0.18', 10101: '0.017', 5147: '0.001', 2433: '0.023', 3760: '0.02' };
  for (const [size, risk] of Object.entries(published)) {
    const { comparator, per, overallRisk } = rows.find(({ participants }) => participants === Number(size))!
      .effects[0]!;
    assert.deepEqual([(Number(comparator) / per!).toFixed(risk.length - 2), overallRisk], [risk, true]);
  }
});

test('evidencectl stores, shows, changes and deletes a table', async () => {
  const review = await gradedReview(daemon);
  const [token, file] = [`${dataOf(daemon)}/token`, `${dataOf(daemon)}/table.json`];
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  const run = (...words: string[]) =>
    ctl(['grade', ...words, '--token-file', token, '--server', daemon.api, '--project', review.project]);
  assert.match(run('show'), /Proposal 1: Drug versus Placebo/);
  const { definition } = JSON.parse(run('draft', '1'));
  writeFileSync(file, JSON.stringify({ definition }));
  const id = run('create', file).trim();
  writeFileSync(file, JSON.stringify({ baseVersion: 1, definition: { ...definition, title: 'Main comparison' } }));
  run('update', id, file);
  assert.match(
    run('show'),
    /Main comparison.*Difference \(95% CI\): 88 fewer per 1,000.*\[b\] This is the risk in all/s,
  );
  assert.match(run('list'), new RegExp(`${id} +2 +Main comparison`));
  run('delete', id, '--base-version', '2');
  assert.deepEqual((await summaryOf(review)).tables, []);
});

test('a narrative cannot claim more studies than the review has, and asks for a correction when it comes to', async () => {
  const review = await Review.create(daemon);
  await review.addStudies([{ title: 'One' }, { title: 'Two' }]);
  const claiming = (studyCount: number) => ({
    rows: [{ id: 'a', outcome: 'Sleep', narrative: 'Longer', studyCount }],
  });
  assert.equal(
    await refusal(review.admin.post(`${review.path}/grade-tables`, { definition: claiming(3) })),
    'ValidationFailed /definition/rows/0/studyCount',
  );
  const { row, path } = await tabled(review, claiming(2));
  assert.equal((await row()).request, undefined);

  await body(review.admin.post(`${review.path}/studies/${review.studies[0]}/remove`, { reason: 'Not a trial' }));
  assert.equal((await row()).request, 'Correct the number of studies: the review includes only 1.');
  assert.match(await certaintyText(review), /\[Sleep: Correct the number of studies/);
  await body(review.admin.post(path, { baseVersion: 1, definition: { ...claiming(2), title: 'Pets' } }));
});

test('a rating without a size stays current, gives the estimate and asks for the size', async () => {
  const review = await gradedReview(daemon);
  const { row, rate } = await tabled(review);
  const unrated = await row();
  assert.deepEqual([unrated.suggestions.length, unrated.sizedSuggestions!.length, unrated.request], [4, 12, undefined]);

  await body(rate(unrated));
  const { state, statement, request } = await row();
  assert.equal(state, 'current');
  assert.equal(
    statement,
    'Death at 12 weeks (Drug versus Placebo): the risk ratio is about 0.65, which favours the intervention.',
  );
  assert.equal(request, 'Choose the size of the effect in the rating, which the conclusion needs.');
  assert.match(await certaintyText(review), /\[Death at 12 weeks: Choose the size/);

  await body(rate(await row(), { ...judgement(), size: 'trivial' }));
  assert.equal(
    (await row()).statement,
    'Death at 12 weeks (Drug versus Placebo): the intervention makes little or no difference to the risk of [outcome].',
  );
  assert.doesNotMatch(await certaintyText(review), /Choose the size/);
  assert.match(await certaintyText(review), /We judged the size of effects/);

  await body(rate(await row(), { ...judgement(), statement: 'Fewer died.' }));
  assert.equal((await row()).request, undefined);
});

test('the words follow the kind of review and who was studied, and outdate no rating', async () => {
  const review = await gradedReview(daemon);
  const { table, row, rate } = await tabled(review);
  await body(rate(await row(), { ...judgement(), size: 'large' }));

  await stateKind(review, 'association', 'animals');
  assert.deepEqual((await table()).columns.slice(1, 5), [
    'Animals (studies)',
    'Association (95% CI)',
    'Without the exposure: Placebo',
    'With the exposure: Drug (95% CI)',
  ]);
  assert.match(
    (await row()).statement!,
    /^Death at 12 weeks \(Drug versus Placebo\): the exposure is associated with a much lower risk/,
  );
  assert.doesNotMatch(
    JSON.stringify((await row()).domains) + (await certaintyText(review)),
    /articipant|people|control arm|[Cc]omparator|ntervention/,
  );
});

test('a table of single groups gives the estimate and its spread, and names no comparator', async () => {
  const review = await imported(
    'Study,Outcome,Events,Total\nLund 2020,Burnout,10,100\nBerg 2019,Burnout,40,100\nDahl 2018,Burnout,20,100\n',
  );
  const { table, row, rate } = await tabled(review);
  await body(rate(await row()));
  assert.deepEqual((await table()).columns.slice(2, 6), [
    'Estimate (95% CI)',
    'Range of the studies',
    'Frequency (95% CI)',
    '95% prediction interval',
  ]);
  assert.equal(texts(await row())[3], '10.0% to 40.0%');
  assert.equal(texts(await row())[5], 'Too few studies^a');
  assert.match(
    (await row()).statement!,
    /^Burnout: the proportion is about 21%, with estimates from 10\.0% to 40\.0% in individual studies\.$/,
  );
  assert.doesNotMatch(
    JSON.stringify((await row()).domains) + (await certaintyText(review)),
    /[Cc]ompar|control|Choose the size/,
  );
});

function designed(study: any, design?: string) {
  delete study.design;
  return { ...study, ...(design && { design }) };
}

for (const design of ['caseControl', 'other', undefined])
  test(`three adjusted odds ratios and counts of the design ${design} ask for a risk, and add up their sizes`, async () => {
    const questions = QUESTIONS.map((question) => {
      if (question.id === 'design') return choice('design', undefined, 'cohort', 'caseControl', 'other');
      return question.id === 'estimateType' ? choice('estimateType', 'outcome', 'OR') : question;
    }) as typeof QUESTIONS;
    const adjusted = (participants: number) => () => {
      const study: any = estimated({ outcome: 'Death', estimateType: 'OR', direction: 'lower' }, [
        '1.50',
        '1.20',
        '1.88',
      ])();
      study.outcome.instances[0].time.instances[0].result.instances[0].participants = participants;
      return designed(study, design === 'caseControl' ? 'cohort' : design);
    };
    const counts = trial(
      { outcome: 'Death', format: 'events', direction: 'lower' },
      { Drug: { events: 120, participants: 200 }, Placebo: { events: 95, participants: 200 } },
    );
    const review = await reviewOf(
      daemon,
      [adjusted(1000), adjusted(2000), adjusted(3000), () => designed(counts(), design)],
      questions,
    );
    await analyse(review, { measure: 'OR' });
    const row = await (await tabled(review)).row();
    assert.deepEqual([row.studyCount, row.cells[1]!.lines[0], row.effects], [4, '6,400', []]);
    assert.equal(row.request, 'State an assumed risk, which the absolute effect needs.');
  });

test('a row takes an overall risk, and three levels for risk of bias under ROBINS-I', async () => {
  const review = await analyseAll(await reviewOf(daemon, [deaths(20, 30)]));
  const { path, table, row, rate } = await tabled(review);
  const { definition } = await table();
  definition.rows[0]!.risks = [{ overall: true }];
  const critical = judgement({ riskOfBias: [3, 'Critical confounding'] }, 'robinsI');
  await body(review.admin.post(path, { baseVersion: 1, definition }));
  await body(rate(await row(), critical));
  assert.equal((await row()).certaintyText, 'Very low');
  assert.match(
    await certaintyText(review),
    /up to three levels for risk of bias.*Rated down three levels for risk of bias/,
  );
  await verified(review);
});

test('a hazard ratio of survival is no harm under "higher is better", and a benefit once its event is named', async () => {
  const survival = { outcome: 'Overall survival', estimateType: 'HR', direction: 'higher' };
  const review = await stateKind(await reviewOf(daemon, [estimated(survival, ['0.74', '0.62', '0.88'])]));
  const id = await analyse(review);
  const settings = { followUp: '5 years', eventFree: true, risks: [{ per1000: '400', source: 'A registry' }] };
  const { definition } = (await summaryOf(review)).proposals[0]!;
  const { row, rate } = await tabled(review, { ...definition, rows: [{ ...definition.rows[0], ...settings }] });
  await body(rate(await row(), { ...judgement(), size: 'moderate' }));
  assert.match((await row()).statement!, /^Overall survival.* reduces the hazard of \[outcome\]\.$/);

  const [stored] = (await body(review.admin.get(`${review.path}/analyses`))).items;
  const named = { ...stored.definition, event: { name: 'death', is: 'unwanted' } };
  await body(review.admin.post(`${review.path}/analyses/${id}`, { baseVersion: 1, definition: named }));
  await body(rate(await row(), { ...judgement(), size: 'moderate' }));
  assert.match(
    (await row()).statement!,
    /^Overall survival.* reduces the hazard of \[outcome\] \(event: death\), which is a benefit\.$/,
  );
  assert.match(texts(await row())[5]!, /^85 more per 1,000/);
});
