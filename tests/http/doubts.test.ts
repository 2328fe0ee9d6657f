// A doubt that can change a number stops a load and an import, whatever sends them.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { External } from './support/adoption.js';
import { pooled } from './support/analyses.js';
import { fileOf } from './support/bulk.js';
import { Caller, type Schemas } from './support/caller.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { analysisFindings, totalOf } from './support/default_analyses.js';
import { ctl, dataOf } from './support/integrity.js';
import { answerList, withLine } from './support/recipes.js';
import { exported } from './support/results.js';
import { Review } from './support/review.js';
import { importFile } from './support/revman.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const LINES = [
  'Study,Outcome,Unit,Direction,n.e,mean.e,sd.e,n.c,mean.c,sd.c',
  'Lund 2020,Pain,mm,lower,50,5.1,2,50,5.9,2',
  'Berg 2019,Pain,mm,lower,40,4.2,2,40,5.0,2',
  'Moe 2021,Pain,mm,lower,45,-99,2,45,5.5,2',
  'Vik 2018,Pain,mm,lower,60,4.6,2,60,5.4,2',
];
const SHEET = LINES.join('\n');
const CODE = 'code:-99';

function targetOf(caller: Caller): string[] {
  writeFileSync(`${dataOf(daemon)}/token`, caller.token, { mode: 0o600 });
  writeFileSync(`${dataOf(daemon)}/pain.csv`, SHEET);
  return [`${dataOf(daemon)}/pain.csv`, '--server', daemon.api, '--token-file', `${dataOf(daemon)}/token`];
}

async function externalStage() {
  const review = await Review.create(daemon);
  const { items } = await body(review.admin.get('/v1/form-templates'));
  await review.addForm({ target: 1 }, items.find(({ id }: { id: string }) => id === 'outcomes').questions);
  return { review, external: await External.ofForm(review) };
}

const projectsOf = async (caller: Caller) => (await body(caller.get('/v1/projects'))).items;

test('a sheet with -99 as a mean becomes no project until that is answered', async () => {
  const lead = new Caller(daemon, 'evidenced:create-project');
  const preview: Schemas['ProjectImportReport'] = await body(
    lead.ask('POST', '/v1/project-imports/preview', fileOf(SHEET)),
  );
  assert.equal(preview.ready, false);
  for (const request of [fileOf(SHEET), withLine({ recipes: preview.recipes }, SHEET)])
    assert.match((await lead.refused('Malformed', 'POST', '/v1/project-imports', request)).detail, /\(code:-99\)/);
  assert.deepEqual(await projectsOf(lead), []);

  const answered = withLine({ answers: answerList({ [CODE]: 'missing', unreadable: 'skip' }) }, SHEET);
  const { report } = await body(lead.ask('POST', '/v1/project-imports', answered));
  assert.equal(Number(report.analyses[0].totals[0].computed.estimate), -0.8);
});

test('an answer about -99 also holds in an earlier column, where it could be a number', async () => {
  const sheet = [
    LINES[0],
    'Lund 2020,Change,mm,lower,50,-40,20,50,5,20',
    'Berg 2019,Change,mm,lower,40,-99,20,40,5,20',
    'Moe 2021,Change,mm,lower,45,-40,20,45,-99,20',
  ].join('\n');
  const { results } = await importFile(daemon, sheet, { [CODE]: 'missing', unreadable: 'skip' });
  const [{ rows }] = (await results()) as [Schemas['AnalysisResult']];
  assert.deepEqual(
    rows.map(({ label, estimate }) => [label, Number(estimate)]),
    [['Lund 2020', -45]],
  );
});

test('such a sheet loads neither results nor studies', async () => {
  const { review, external } = await externalStage();
  const given = [`reviewer=${review.admin.id}`, 'answer=design=parallel'];
  assert.deepEqual(await external.questions(LINES, ...given), [CODE]);
  assert.deepEqual(await external.questions(LINES, ...given, 'importMissing=true'), [CODE]);
  assert.deepEqual((await body(review.admin.get(`${review.path}/studies`))).items, []);

  const path = `${external.path}/external-data`;
  const preview = await body(review.admin.ask('POST', `${path}/preview?answer=design=parallel`, fileOf(SHEET)));
  assert.equal(preview.ready, false);
  const withRecipes = withLine({ recipes: preview.recipes, answers: answerList({ design: 'parallel' }) }, SHEET);
  assert.match((await review.admin.ask('POST', path, withRecipes)).json.errors[0].advice, /^Answer code:-99=/);
  assert.equal((await review.admin.ask('POST', `${path}?askDoubts=false`, fileOf(SHEET))).status, 400);
});

test('evidencectl prints the question, and how to answer it', async () => {
  const lead = new Caller(daemon, 'evidenced:create-project');
  assert.match(ctl(['project', 'import', ...targetOf(lead)], 3), /--answer 'code:-99=missing'/);
  assert.deepEqual(await projectsOf(lead), []);
  assert.match(ctl(['project', 'import', ...targetOf(lead), '--answer', `${CODE}=missing`]), /-0\.8 /);

  const { review, external } = await externalStage();
  const load = ['adoption', 'load', ...targetOf(review.admin), '--project', review.project, '--import'];
  load.push('--to-stage', external.stage, '--reviewer', review.admin.id, '--answer', 'design=parallel');
  assert.match(ctl(load, 3), /Answer code:-99=missing \| number[^]*--answer/);
  assert.match(ctl([...load, '--answer', `${CODE}=missing`]), /succeeded/);
});

test('the headings and their proposed recipes raise the same doubts', async () => {
  const lead = new Caller(daemon, 'evidenced:create-project');
  const sheet = `Study,Outcome,Time,n.e,mean.e,sd.e,n.c,mean.c,sd.c,Country
Lund 2020,Pain,Baseline,50,8,2,50,8,2,Norway
Lund 2020,Pain,6 weeks,50,5,2,50,6,2,Norway
Berg 2019,Pain,6 weeks,40,4,2,40,5,2,Sweden`;
  const read = (line: object): Promise<Schemas['ProjectImportReport']> =>
    body(lead.ask('POST', '/v1/project-imports/preview', withLine(line, sheet)));
  const openOf = ({ questions }: Schemas['ProjectImportReport']) =>
    questions.flatMap(({ id, open }) => (open ? id : []));
  const proposed = await read({});
  assert.ok(openOf(proposed).includes('baselines:Pain'));
  assert.deepEqual(openOf(await read({ recipes: proposed.recipes })), openOf(proposed));
});

test('a column that only differs stops nothing, unless it parts the benefits from the harms', async () => {
  const lead = new Caller(daemon, 'evidenced:create-project');
  async function isReady(lastEvents: number): Promise<boolean> {
    const rows = ['Lund 2020,5,50,9,50,p', 'Berg 2019,4,50,8,50,p', `Moe 2021,${lastEvents},50,7,50,q`];
    const sheet = ['Study,event.e,n.e,event.c,n.c,Zq', ...rows].join('\n');
    const request = withLine({ answers: answerList({ direction: 'lower' }) }, sheet);
    return (await body(lead.ask('POST', '/v1/project-imports/preview', request))).ready;
  }
  assert.deepEqual([await isReady(3), await isReady(20)], [true, false]);
});

test('-99 in a form’s own column is a question too, and is left out if it stands for a missing value', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, [
    { id: 'age', label: 'Age', kind: 'decimal' },
    { id: 'size', label: 'Size', kind: 'integer' },
  ]);
  await review.addStudies([{ title: 'Lund' }, { title: 'Berg' }]);
  const external = await External.ofForm(review);
  const [lines, reviewer] = [['title,age,size', 'Lund,54.5,400', 'Berg,-99,999'], `reviewer=${review.admin.id}`];
  assert.deepEqual(await external.questions(lines, reviewer), [CODE]);
  assert.deepEqual(await external.questions([lines[0]!, lines[2]!], reviewer), [CODE]);
  assert.deepEqual(await external.questions(lines, reviewer, 'importMissing=true'), [CODE]);
  assert.deepEqual(await external.questions(lines, reviewer, `answer=${CODE}=perhaps`), [CODE]);
  assert.doesNotMatch((await review.admin.get(`${review.path}/operations`)).text, /bulkUpdate/);

  await external.load(lines, reviewer, `answer=${CODE}=missing`);
  await external.adopt();
  const rows = parseRecords(await exported(review, 'answers.csv'));
  assert.deepEqual(rows.map((row) => `${row['age']} ${row['size']}`).sort(), [' 999', '54.5 400']);
});

test('-99 in a form’s own column is loaded if it is a real number', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, [{ id: 'change', label: 'Change', kind: 'decimal' }]);
  await review.addStudies([{ title: 'Lund' }]);
  const external = await External.ofForm(review);
  await external.load(['title,change', 'Lund,-99'], `reviewer=${review.admin.id}`, `answer=${CODE}=number`);
  await external.adopt();
  assert.equal(parseRecords(await exported(review, 'answers.csv'))[0]!['change'], '-99');
});

async function loadedForm(questions: Schemas['QuestionInput'][]) {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, questions);
  await review.addStudies([{ title: 'Lund' }, { title: 'Berg' }]);
  const external = await External.ofForm(review);
  async function adopted(file: string, ...columns: string[]): Promise<string[]> {
    await external.adopt();
    return parseRecords(await exported(review, file))
      .map((row) => columns.map((column) => row[column]).join(' '))
      .sort();
  }
  return { external, adopted, reviewer: `reviewer=${review.admin.id}` };
}

test('-99 in a series is a question, and its point or its error is left out', async () => {
  const { external, adopted, reviewer } = await loadedForm([{ id: 'pain', label: 'Pain', kind: 'series' }]);
  const lines = ['title,pain', 'Lund,1 5 0.4; 2 -99 0.3; 3 4 -99', 'Berg,1 -99'];
  assert.deepEqual(await external.questions(lines, reviewer), [CODE]);
  await external.load(lines, reviewer, `answer=${CODE}=missing`);
  assert.deepEqual(await adopted('series.csv', 'series/time', 'series/average', 'series/error'), ['1 5 0.4', '3 4 ']);
});

test('-99 in a mapped tag is a question, also before missing studies are imported', async () => {
  const { external, adopted, reviewer } = await loadedForm([{ id: 'age', label: 'Age', kind: 'decimal' }]);
  const record = (title: string, age: string) => ['TY  - JOUR', `TI  - ${title}`, `C1  - ${age}`, 'ER  - '];
  const [lines, column] = [[...record('Lund', '54.5'), ...record('Berg', '-99')], 'column=C1=question:age'];
  assert.deepEqual(await external.questions(lines, reviewer, column), [CODE]);
  assert.deepEqual(await external.questions(lines, reviewer, column, 'importMissing=true'), [CODE]);
  await external.load(lines, reviewer, column, `answer=${CODE}=missing`);
  assert.deepEqual(await adopted('answers.csv', 'age'), ['54.5']);
});

test('999 is asked about in each column', async () => {
  const { external, adopted, reviewer } = await loadedForm([
    { id: 'age', label: 'Age', kind: 'decimal' },
    { id: 'size', label: 'Size', kind: 'integer' },
  ]);
  const lines = ['title,age,size', 'Lund,54.5,40', 'Berg,999,999'];
  assert.deepEqual(await external.questions(lines, reviewer), ['code:999:2', 'code:999:3']);
  await external.load(lines, reviewer, 'answer=code:999=missing', 'answer=code:999:3=number');
  assert.deepEqual(await adopted('answers.csv', 'age', 'size'), [' 999', '54.5 40']);
});

test('a study that is imported without one side is a finding', async () => {
  for (const sheet of [SHEET, SHEET.replace('-99,2,45,5.5', '4.7,2,45,-99')]) {
    const made = await importFile(daemon, sheet, { [CODE]: 'missing', unreadable: 'skip' });
    assert.deepEqual(await analysisFindings({ get: (path) => made.get(`/${path}`) }), ['oneSide: Moe 2021']);
  }
});

test('a sheet whose trials call their arm Aspirin, Aspirin 100 mg and ASA is split only on request', async () => {
  const sheet = [
    'Study,Outcome,Direction,Intervention,Comparator,event.e,n.e,event.c,n.c',
    'Lund 2020,Death,lower,Aspirin,Placebo,10,100,20,100',
    'Berg 2019,Death,lower,Aspirin 100 mg,Placebo,15,100,30,100',
    'Moe 2021,Death,lower,ASA,Placebo,40,100,20,100',
  ].join('\n');
  const lead = new Caller(daemon, 'evidenced:create-project');
  const { detail } = await lead.refused('Malformed', 'POST', '/v1/project-imports', fileOf(sheet));
  assert.match(detail, /Which are pooled together\? \(arms\)/);
  const { review, get } = await importFile(daemon, sheet, { arms: 'together' });
  assert.equal(totalOf(await pooled(review, (await get('/analyses')).items[0].id)), '0.81 (0.32 to 2.05)');
});
