// Labels, pairs and words of sheets with many rows for a study. The studies are invented.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { strToU8, zipSync } from 'fflate';
import { External, idle } from './support/adoption.js';
import { Daemon } from './support/daemon.js';
import { describedImport } from './support/descriptions.js';
import { answerList } from './support/recipes.js';
import { Review } from './support/review.js';
import { importFile } from './support/revman.js';
import { Screening } from './support/screening.js';
import { contentOf, previewOf } from './support/sheet_files.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const MEANS = { direction: 'higher', scales: 'MD' };

/** Each sheet is lines of cells that are separated by `|`. */
function workbook(sheets: Record<string, string[]>): Uint8Array {
  const names = Object.keys(sheets);
  const cell = (text: string) => `<c${isNaN(Number(text)) ? ' t="str"' : ''}><v>${text.replace('&', '&amp;')}</v></c>`;
  const xml = (lines: string[]) => lines.map((line) => `<row>${line.split('|').map(cell).join('')}</row>`).join('');
  const list = (item: (name: string) => string) => strToU8(`<list>${names.map(item).join('')}</list>`);
  return zipSync({
    'xl/workbook.xml': list((name) => `<sheet name="${name}" id="${name}"/>`),
    'xl/_rels/workbook.xml.rels': list((name) => `<R Id="${name}" Type="/worksheet" Target="${name}"/>`),
    ...Object.fromEntries(names.map((name) => [`xl/${name}`, strToU8(`<sheetData>${xml(sheets[name]!)}</sheetData>`)])),
  });
}

const SPELLINGS = workbook({
  Bias: ['Study|Random sequence generation|Overall risk of bias', 'Lund_2018|Low|Low', 'Moe_2019|High|High'],
  Animals: ['Study|Species', 'Lund et al., 2018|rat', 'Moe et al., 2019|mouse'],
  Memory: [
    'Study|m1i|sd1i|n1i|m2i|sd2i|n2i',
    'Lund et al., 2018 (1)|12|2|8|10|2|8',
    'Lund et al., 2018 (2)|25|2|8|21|2|8',
    'Lund et al., 2018|36|2|8|30|2|8',
    'Moe & Berg, 2019|14|3|9|13|3|9',
  ],
});

test('labels with one first author and year are one question, which proposes a study with experiments', async () => {
  const { questions } = await previewOf(daemon, SPELLINGS, { answers: answerList(MEANS) });
  const { open, proposal, text } = questions.find(({ id }) => id === 'suffixes')!;
  assert.deepEqual([open, proposal], [true, 'experiments']);
  assert.match(text, /year\. So do the labels of “Moe & Berg, 2019”\. What/);

  const { get, results } = await importFile(daemon, SPELLINGS, { ...MEANS, suffixes: 'experiments' });
  const [result, ...others] = await results();
  assert.deepEqual([(await get('/studies')).items.length, others.length], [2, 0]);
  assert.deepEqual(
    result!.rows.map(({ label, estimate, riskOfBias, sources }) => [label, estimate, riskOfBias, sources.length]),
    [
      ['Lund et al., 2018', '4', 'Low', 6],
      ['Moe & Berg, 2019', '1', 'High', 2],
    ],
  );
  assert.match(JSON.stringify(await get('/exports/manuscript.json')), /mouse/);
});

test('papers with other letters, coauthors or registry numbers are not asked about', async () => {
  const labels = ['Lund 2018a', 'Lund 2018b', 'Moe & Berg 2019', 'Moe and Dahl 2019', 'Moe 2019'];
  labels.push('EUCTR2019-001234-11', 'EUCTR2019-005678-22');
  const file = `Study,m1i,sd1i,n1i,m2i,sd2i,n2i\n${labels.map((label, at) => `${label},1${at},2,8,9,2,1${at}\n`).join('')}`;
  const { questions, analyses } = await previewOf(daemon, file, { answers: answerList(MEANS) });
  assert.deepEqual([questions.some(({ id }) => id === 'suffixes'), analyses[0]!.studyCount], [false, 7]);
});

const TASKS = contentOf('task-pairs-the-arms.csv').toString();
const DESCRIBED = { ...MEANS, 'column:2': 'characteristic' };

for (const repeats of ['effects', 'studies'])
  test(`a description pairs the arms of rows that are ${repeats}, in whatever order`, async () => {
    const { first } = await describedImport(daemon, TASKS, { ...DESCRIBED, repeats });
    const differences = first.rows.filter(({ label }) => label.startsWith('Moe')).map(({ estimate }) => estimate);
    assert.deepEqual(differences.map((each) => Number(each).toFixed(1)).sort(), ['0.3', '1.7']);
  });

test('a description that matches by chance leaves the pairs to the order', async () => {
  const rows = ['x,Training,12,2,20', 'y,Training,24,2,20', 'y,Control,10,2,20', 'x,Control,20,2,20'];
  const file = `Study,Room,Group,Mean,SD,N\n${rows.map((row) => `Moe 2019,${row}\n`).join('')}`;
  const answers = { ...DESCRIBED, scales: 'MD', repeats: 'effects', describedPairs: 'chance', pairing: 'order' };
  const { first } = await describedImport(daemon, file, answers);
  assert.deepEqual(first.rows.map(({ estimate }) => Number(estimate)).sort(), [2, 4]);
});

test('the first result is the first that has its control', async () => {
  const file = TASKS.replace('Moe 2019,memory,Control,9.1,2.8,52\n', '');
  const { first } = await describedImport(daemon, file, { ...DESCRIBED, repeats: 'first' });
  assert.equal(Number(first.rows.find(({ label }) => label === 'Moe 2019')!.estimate).toFixed(1), '0.3');
});

test('a description that mostly agrees does not undo the pairs of one that always does', async () => {
  const rows = ['Lund 2020', 'Moe 2019', 'Berg 2021'].flatMap((study, at) => [
    `${study},morning,ward,Training,1${at},2,20`,
    `${study},evening,${at === 0 ? 'clinic' : 'home'},Training,2${at},2,20`,
    `${study},evening,home,Control,18,2,20`,
    `${study},morning,ward,Control,9,2,20`,
  ]);
  const file = ['Study,Task,Place,Arm,Mean,SD,N', ...rows, ''].join('\n');
  const { first } = await describedImport(daemon, file, {
    ...DESCRIBED,
    'column:3': 'characteristic',
    repeats: 'effects',
  });
  assert.deepEqual(first.rows.map(({ estimate }) => Number(estimate)).sort(), [1, 2, 2, 3, 3, 4]);
});

test('a number that two arms share by chance pairs nothing', async () => {
  const ages = [30, 31, 32, 33, 40, 41, 42, 40, 50, 51, 52, 53, 54, 55];
  const file = TASKS.replace('Task', 'Age').replace(/memory|attention/g, () => String(ages.shift()));
  const { questions } = await previewOf(daemon, file, { answers: answerList({ ...DESCRIBED, repeats: 'effects' }) });
  assert.ok(questions.some(({ id, open }) => open && id === 'pairing'));
});

const GAPS = `Study,Funding,Setting,Age,m1i,sd1i,n1i,m2i,sd2i,n2i
Lund 2020,not stated,ward,61,12,2,8,10,2,8
Moe 2019,Heart Fund,not stated,NR,13,2,8,10,2,9
Berg 2021,NA,ward,70,14,2,8,10,2,10
Dahl 2022,Lung Fund,home,66,15,2,8,10,2,11
Foss 2017,Town council,home,58,17,2,8,10,2,12
`;

test('"not stated" stays in the table of studies, and is no value in an analysis', async () => {
  const { admin, path, edited, question } = await describedImport(daemon, GAPS, MEANS);
  const table = (await admin.get(`${path}/exports/manuscript.md`)).text.replace(/ +/g, ' ');
  assert.match(table, /^\| Lund 2020.*\| not stated \| ward \|/m);
  assert.match(table, /^\| Moe 2019.*\| Heart Fund \| not stated \|/m);
  assert.equal(question('Age').kind, 'integer');
  const { regression } = await edited({ moderators: [question('Setting').id] });
  assert.deepEqual([regression!.rowCount, regression!.coefficients.length], [4, 2]);
});

test('"Group counselling" keeps its name, in a cell and in a heading', async () => {
  const files = [
    'Study,Arm,Events,Total\nLund 2020,Group counselling,9,40\nLund 2020,Control,4,40\n',
    'Study,Group counselling events,Group counselling total,Control events,Control total\nLund 2020,9,40,4,40\n',
  ];
  for (const file of files)
    assert.equal(
      (await describedImport(daemon, file, { direction: 'higher' })).first.intervention,
      'Group counselling',
    );
});

test('a load ignores a column without a heading, such as the row numbers that R writes', async () => {
  const review = await Review.create(daemon);
  await review.addStudies([{ title: 'Walking', doi: '10.5555/gait.2020.114' }]);
  const { stage } = await Screening.add(review, { agreement: { mode: 'single' } }, { source: 'external' });
  await idle(review);
  const file = ['"","DOI","Decision"', '"1","10.5555/gait.2020.114","include"'];
  assert.equal((await new External(review, stage).load(file, `reviewer=${review.admin.id}`)).changed, 1);
});
