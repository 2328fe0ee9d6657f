// Loading a team's table of results into an existing review.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { strToU8, zipSync } from 'fflate';
import { External, idle } from './support/adoption.js';
import { fileOf } from './support/bulk.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { approve, taskPath } from './support/gold.js';
import { ctl, dataOf } from './support/integrity.js';
import { complete, exported, outcomeTables } from './support/results.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const STUDIES = [
  { title: 'Walking after hip surgery in older adults', authors: 'Lund, A; Moe, B', year: 2020 },
  { title: 'Early mobilisation on an orthogeriatric ward', authors: 'Berg, C', year: 2019 },
];
const LONG = [
  'Study,Arm,Outcome,Time,Events,n,Funding',
  'Lund 2020,Drug,Death,1 year,5,100,Public',
  ',Usual care,,,10,100,',
  'Berg 2019,Drug,Death,1 year,7,120,None',
  ',Usual care,,,12,118,',
];
const DESCRIBED = 'answer=differences=describe';
const ANSWERS = [DESCRIBED, 'answer=control=Usual care', 'answer=direction=lower', 'answer=design=parallel'];
const NESTED = 'Study,design,arm,control,outcome,format,time,result,resultArm,events,participants';

/** No choice of the template keeps the option `without`. */
async function setUp({ template = 'outcomes', target = 1, studies = STUDIES, without = '' } = {}) {
  const review = await Review.create(daemon);
  const templates: { id: string; questions: Schemas['QuestionInput'][] }[] = (
    await body(review.admin.get('/v1/form-templates'))
  ).items;
  const { questions } = templates.find(({ id }) => id === template)!;
  await review.addForm(
    { target },
    questions.map((each) => ({ ...each, options: each.options?.filter(({ id }) => id !== without) })),
  );
  if (studies.length > 0) await review.addStudies(studies);
  const ada = await review.member('reviewer');
  const external = await External.ofForm(review);
  const load = (file: string[], ...more: string[]) => external.load(file, `reviewer=${ada.id}`, ...more);
  return { review, ada, external, load };
}

/** The named columns of an export, a line for each row. */
async function columnsOf(review: Review, name: string, ...columns: string[]): Promise<string[]> {
  const [header, ...rows] = (await exported(review, name))
    .trim()
    .split('\r\n')
    .map((line) => line.split(','));
  return rows.map((row) => columns.map((column) => row[header!.indexOf(column)]).join(' '));
}

test('a row for each arm is loaded once its questions are answered', async () => {
  const { review, ada, external, load } = await setUp();
  const refused = await review.admin.finish(
    external.loadPath(`reviewer=${ada.id}`, DESCRIBED),
    fileOf(LONG.join('\n')),
  );
  const errors: Schemas['ValidationError'][] = refused.json.errors;
  assert.deepEqual(
    errors.map(({ code, asks }) => `${code} ${asks!.id}`),
    ['openQuestion control', 'openQuestion direction:Death', 'openQuestion design'],
  );
  assert.equal(errors[0]!.message, 'Which arm is the control?');
  assert.equal(errors[0]!.advice, 'Answer control=Drug | Usual care');
  const { changed, ignoredColumns, weakMatches } = await load(LONG, ...ANSWERS);
  assert.deepEqual([changed, ignoredColumns, weakMatches], [2, ['Funding'], undefined]);
  assert.equal((await load(LONG, ...ANSWERS)).changed, 0);
  await external.adopt();
  await approve(review);
  assert.deepEqual(await columnsOf(review, 'effects.csv', 'study', 'outcome', 'control', 'ai', 'n1i', 'ci', 'n2i'), [
    'Berg 2019 Death Usual care 7 120 12 118',
    'Lund 2020 Death Usual care 5 100 10 100',
  ]);
  await verified(review);
});

test('a load is refused until its doubts are answered', async () => {
  const { review, ada, external, load } = await setUp();
  const file = ['Study,Outcome,Cases,N', 'Lund 2020,Pain,1,20', 'Berg 2019,Pain.,2,20'];
  const path = external.loadPath(`reviewer=${ada.id}`, ...ANSWERS);
  const errors: Schemas['ValidationError'][] = (await review.admin.finish(path, fileOf(file.join('\n')))).json.errors;
  assert.deepEqual(
    errors.map(({ code, asks }) => [code, asks!.id, asks!.assumed]),
    [['openQuestion', 'spelling:Pain.', 'apart']],
  );
  assert.equal((await load(file, ...ANSWERS, 'askDoubts=true', 'answer=spelling=same')).changed, 2);
});

test('rows whose labels differ after the year are loaded as one study if the lead says so', async () => {
  const { review, ada, external, load } = await setUp();
  const file = ['Study,Outcome,Cases,N', 'Lund 2020 left,Pain,1,20', 'Lund 2020 right,Pain,2,20'];
  assert.deepEqual(await external.questions(file, `reviewer=${ada.id}`, ...ANSWERS), ['suffixes']);
  assert.equal((await load(file, ...ANSWERS, 'answer=suffixes=same')).changed, 1);
  await external.adopt();
  await approve(review);
  assert.deepEqual(await columnsOf(review, 'effects.csv', 'subgroup', 'xi'), ['left 1', 'right 2']);
});

test('a reviewer with only one of a study’s suffixes gets its subgroup too', async () => {
  const { review, ada, external } = await setUp({ target: 2 });
  const ben = await review.member('reviewer');
  const file = ['Study,Reviewer,Outcome,Cases,N', 'Lund 2020 left,Ada,Pain,1,20', 'Lund 2020 right,Ben,Pain,2,20'];
  await external.load(file, `member=Ada=${ada.id}`, `member=Ben=${ben.id}`, ...ANSWERS, 'answer=suffixes=same');
  await external.adopt();
  const { answers }: { answers: Schemas['GoldAnswer'][] } = await body(
    ben.get(`${taskPath(review, review.studies[0])}/session`),
  );
  assert.equal(answers.find(({ question }) => question === 'subgroup')?.value, 'right');
});

test('a table of questions adds a study for each whole label', async () => {
  const { review, external } = await setUp({ studies: [] });
  const file = ['Study,Outcome,Cases,N', 'Lund 2020 left,Pain,1,20', 'Lund 2020 right,Pain,2,20'];
  const path = external.loadPath('importMissing=true', 'answer=layout=questions', 'answer=suffixes=same');
  await review.admin.finish(path, fileOf(file.join('\n')));
  assert.equal((await body(review.admin.get(`${review.path}/studies`))).items.length, 2);
});

test('an answer also counts for a table with a column for each question', async () => {
  const { review, external, load } = await setUp();
  const file = [
    NESTED,
    'Lund 2020,parallel,Drug,no,Death,events,1 year,Drug,Drug,5,100',
    'Lund 2020,parallel,Rest,yes,Death,events,1 year,Rest,Rest,10,90',
  ];
  await load(file, 'answer=direction=lower');
  await external.adopt();
  await approve(review);
  assert.deepEqual(await columnsOf(review, 'effects.csv', 'control', 'ai', 'n2i', 'better'), ['Rest 5 90 lower']);
});

test("each reviewer's rows become that reviewer's work", async () => {
  const { review, ada, external } = await setUp({ target: 2 });
  const ben = await review.member('reviewer');
  const file = [
    'Study,Reviewer,Outcome,HR (95% CI)',
    'Lund 2020,Ada,Death,0.8 (0.6 to 1.1)',
    'Lund 2020,Ben,Death,0.8 (0.6 to 1.1)',
    'Berg 2019,Ada,Death,0.7 (0.5 to 0.9)',
    'Berg 2019,Ben,Death,0.7 (0.5 to 1.9)',
  ];
  await external.load(file, `member=Ada=${ada.id}`, `member=Ben=${ben.id}`, ...ANSWERS);
  assert.equal((await external.adopt()).completedSessions, 4);
  await approve(review);
  assert.deepEqual(await columnsOf(review, 'effects.csv', 'study', 'measure', 'estimate'), ['Lund 2020 HR 0.8']);
});

test('risk of bias is loaded from a row for each study', async () => {
  const { review, external, load } = await setUp({ template: 'rob2' });
  await load(['Study,D1,D2,D3,D4,D5,Overall', 'Lund 2020,Low,Low,Some concerns,Low,Low,Some concerns']);
  assert.equal((await external.adopt()).completedSessions, 1);
  await approve(review);
  assert.match(await exported(review, 'results.csv'), /Lund 2020.*Some concerns/);
});

test('a sheet of ROBINS-I V2 does not go into the 2016 edition by position', async () => {
  const { review, ada, external, load } = await setUp({ template: 'robinsI' });
  const file = ['Study,D1,D2,D3,D4,D5,D6,Overall', 'Lund 2020,Low,Serious,Moderate,Low,Low,Critical,Critical'];
  const refused = await review.admin.finish(external.loadPath(`reviewer=${ada.id}`), fileOf(file.join('\n')));
  const errors: Schemas['ValidationError'][] = refused.json.errors;
  assert.deepEqual(
    errors.map(({ asks }) => asks!.id),
    ['domain:D1', 'domain:D2', 'domain:D3', 'domain:D4', 'domain:D5', 'domain:D6'],
  );
  assert.deepEqual(errors[0]!.asks!.options[0], { value: 'robins.confounding', label: 'Confounding (ROBINS-I)' });

  const items = ['confounding', 'classification', 'selection', 'missing', 'measurement'];
  const answers = items.map((item, at) => `answer=domain:D${at + 1}=robins.${item}`);
  const { changed, ignoredColumns } = await load(file, ...answers, 'answer=domain:D6=ignore');
  assert.deepEqual([changed, ignoredColumns], [1, ['D6']]);
});

test('“Not applicable” is loaded where the tool has such an option, and is otherwise listed as left out', async () => {
  const file = ['Study,D1,D2,D3,D4,D5,Overall', 'Lund 2020,Low,Not applicable,Low,Low,Low,Low'];
  const strict = await setUp({ template: 'rob2', without: 'notApplicable' });
  assert.match(JSON.stringify(await strict.load(file)), /has no such option/);

  const { review, external, load } = await setUp({ template: 'rob2' });
  await load(file);
  await external.adopt();
  await approve(review);
  assert.match(await exported(review, 'risk-of-bias-traffic-light.svg'), />Lund 2020.*<title>Not applicable</s);
});

test('numbers that the form cannot take refuse the load', async () => {
  const { load } = await setUp({ template: 'rob2' });
  const { status, refusals } = await load(['Study,Outcome,Cases,N', 'Lund 2020,Falls,1,20']);
  assert.equal(status, 'refused');
  assert.match(refusals![0]!.message, /^Lund 2020, Falls \(row 2\): The form has no question for this kind of result/);
});

for (const [name, file, answers] of [
  ['as a team keeps it', LONG, ANSWERS],
  [
    'with a column for each question',
    [NESTED, 'Berg 2019,other', 'Lund 2020,parallel,Drug,no,Death,events,1 year,Drug,Drug,5,100'],
    [],
  ],
] as const)
  test(`a table ${name} imports the studies that it only names`, async () => {
    const { review, external, load } = await setUp({ studies: [] });
    const importMissing = async () =>
      (await body(review.admin.finish(external.loadPath('importMissing=true', ...answers), fileOf(file.join('\n')))))
        .counts.added;
    assert.equal(await importMissing(), 2);
    assert.equal(await importMissing(), 0);
    assert.equal((await load([...file], ...answers)).changed, 2);
    await external.adopt();
    await approve(review);
    assert.match(await exported(review, 'results.csv'), /Lund 2020,/);
    await verified(review);
  });

const nested = (drug: string, placebo: string) => [
  `${NESTED},direction`,
  `Lund 2020,parallel,Drug,no,Death,events,1 year,${drug},Drug,5,100,lower`,
  `Lund 2020,parallel,Placebo,yes,Death,events,1 year,${placebo},Placebo,10,100,lower`,
];
for (const [name, file, answers] of [
  ['named after their arms', nested('Drug', 'Placebo'), []],
  ['all named Result', nested('Result', 'Result'), []],
  ['in a row for each arm', LONG.slice(0, 3).map((line) => line.replace('Usual care', 'Placebo')), ANSWERS.slice(1)],
] as const)
  test(`loaded results ${name} agree with the same numbers typed`, async () => {
    const { review, external, load } = await setUp({ target: 2 });
    await load([...file], ...answers);
    assert.equal((await external.adopt()).completedSessions, 1);
    const outcome = { outcome: 'Death', listed: 'other', format: 'events', direction: 'lower' };
    const typed = outcomeTables([[outcome, { events: 5, participants: 100 }, { events: 10, participants: 100 }]]);
    await complete(review, await review.member('reviewer'), review.studies[0]!, typed);
    await approve(review);
    assert.deepEqual(await columnsOf(review, 'effects.csv', 'study', 'ai', 'ci'), ['Lund 2020 5 10']);
  });

test('a comma before three digits is decimal where the other numbers show it', async () => {
  const { review, external, load } = await setUp();
  const file = (mean: string) => [
    'Study;design;arm;control;outcome;format;time;result;resultArm;mean;sd;participants',
    `Lund 2020;parallel;Drug;no;Pain;meanSd;1 year;Drug;Drug;${mean};7,163;48`,
    'Lund 2020;parallel;Rest;yes;Pain;meanSd;1 year;Rest;Rest;38;11;50',
  ];
  assert.match((await load(file('31'))).refusals![0]!.message, /"7,163" is ambiguous/);
  await load(file('31,5'));
  await external.adopt();
  await approve(review);
  assert.deepEqual(await columnsOf(review, 'effects.csv', 'm1i', 'sd1i'), ['31.5 7.163']);
});

test('a name finds the study that the stage holds, and any other is asked about', async () => {
  const other = { title: 'Sleep and shift work in nurses', authors: 'Berg, K', year: 2019 };
  const { review, ada } = await setUp({ studies: [...STUDIES, other] });
  const [lund, berg, namesake] = review.studies;
  const screening = await Screening.add(review, { agreement: { mode: 'single' } }, { source: 'external' });
  const votes = new External(review, screening.stage);
  await idle(review);
  await votes.load(['studyId,decision', `${lund},no`, `${berg},yes`, `${namesake},no`], `reviewer=${ada.id}`);
  await votes.adopt();
  const stage = { name: 'Data', source: 'external', formId: review.form, requiresInclude: screening.profile };
  const external = new External(review, (await body(review.admin.post(`${review.path}/stages`, stage))).id);
  await idle(review);
  const load = (name: string, ...more: string[]) =>
    external.load(
      ['Study,Outcome,Cases,N', `${name},Falls,1,20`],
      `reviewer=${ada.id}`,
      'dryRun=true',
      ...ANSWERS,
      ...more,
    );
  const held = await load('Berg 2019');
  assert.deepEqual([held.changed, held.weakMatches], [1, undefined]);
  const excluded = (await load('Lund 2020')).refusals![0]!;
  assert.deepEqual([excluded.code, excluded.candidateIds, excluded.title], ['ambiguousMatch', [lund], 'Lund 2020']);
  assert.match(excluded.message, /^Screening has excluded/);
  assert.match((await load('Lund 2020', `pick=2=${lund}`)).omissions![0]!.what, /screening has excluded/);
  assert.deepEqual((await load('Lund & Strand 2020')).refusals![0]!.candidateIds, [lund]);
  assert.equal((await load('Ek 2018')).refusals![0]!.code, 'unmatchedRow');
});

function workbookOf(sheets: Record<string, string[]>): Buffer {
  const names = Object.keys(sheets);
  const rowOf = (line: string) =>
    `<row>${line
      .split(',')
      .map((cell) => `<c t="str"><v>${cell}</v></c>`)
      .join('')}</row>`;
  const files = {
    'xl/workbook.xml': `<workbook>${names.map((name) => `<sheet name="${name}" id="${name}"/>`).join('')}</workbook>`,
    'xl/_rels/workbook.xml.rels': `<R>${names.map((name) => `<R Id="${name}" Type="/worksheet" Target="${name}"/>`).join('')}</R>`,
    ...Object.fromEntries(
      names.map((name) => [`xl/${name}`, `<sheetData>${sheets[name]!.map(rowOf).join('')}</sheetData>`]),
    ),
  };
  return Buffer.from(zipSync(Object.fromEntries(Object.entries(files).map(([path, xml]) => [path, strToU8(xml)]))));
}

test('a problem on a later sheet of a workbook names the sheet and its row', async () => {
  const { review, ada, external } = await setUp();
  const file = workbookOf({
    Deaths: LONG,
    Falls: [LONG[0]!, 'Moe 2018,Drug,Falls,1 year,3,50,None', ',Usual care,,,4,50,'],
  });
  const { json } = await review.admin.finish(external.loadPath(`reviewer=${ada.id}`, ...ANSWERS), fileOf(file));
  assert.match(json.result.bulkUpdate.refusals[0].message, /^Sheet “Falls”, row 2: No study matches “Moe 2018”/);
});

test('evidencectl says that the new studies stay when their load is refused', async () => {
  const { review, external } = await setUp();
  const [token, file] = [`${dataOf(daemon)}/admin.token`, `${dataOf(daemon)}/results.csv`];
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  writeFileSync(file, [LONG[0], 'Moe 2018,Drug,Falls,1 year,3,50,None', ',Usual care,,,4,50,'].join('\n'));
  const access = ['--project', review.project, '--server', daemon.api, '--token-file', token];
  const answers = ANSWERS.flatMap((answer) => ['--answer', answer.slice('answer='.length)]);
  const load = ['adoption', 'load', file, '--import', '--to-stage', external.stage, '--reviewer', review.project];
  assert.match(ctl([...load, ...answers, ...access], 3), /counts.added +1\n[^]*Any studies that --import added stay/);
});
