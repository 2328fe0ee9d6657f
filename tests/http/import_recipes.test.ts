// A file that follows a line with its recipes and answers becomes a project.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { External } from './support/adoption.js';
import { Caller, newKey, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load } from './support/dump.js';
import { ctl, dataOf } from './support/integrity.js';
import { IMPORT_TYPE, RECIPE, UNNAMED, answerList, manyOutcomes, withLine } from './support/recipes.js';
import { Review } from './support/review.js';
import { revManFile } from './support/revman.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

const IMPORT = '/v1/project-imports';
const PREVIEW = `${IMPORT}/preview`;
const MIB = 1 << 20;
const TIDY = `Study,Outcome,n.e,mean.e,sd.e,n.c,mean.c,sd.c
Lund 2020,Pain,50,6,4,50,8,4
Berg 2019,Pain,50,7,4,50,9,4
`;

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const creator = () => new Caller(daemon, 'evidenced:create-project');
const preview = (line: object, file: string): Promise<Schemas['ProjectImportReport']> =>
  body(creator().ask('POST', PREVIEW, withLine(line, file)));
const estimateOf = ({ analyses }: Schemas['ProjectImportReport']) => analyses[0]!.totals[0]!.computed!.estimate;

test('unknown headings give the cells and an obstacle, and a recipe then gives a plot', async () => {
  const blank = await preview({}, UNNAMED);
  assert.equal(blank.ready, false);
  assert.ok(blank.obstacle);
  assert.deepEqual(blank.tables[0]!.rows![1], { number: 2, cells: UNNAMED.split('\n')[1]!.split(',') });
  await creator().refused('Malformed', 'POST', IMPORT, withLine({}, UNNAMED));

  const read = await preview({ recipes: [RECIPE] }, UNNAMED);
  const { taken, leftOut, outcomes } = read.recipeResults![0]!;
  assert.deepEqual([read.ready, estimateOf(read)], [true, '-2']);
  assert.deepEqual([taken, leftOut, outcomes], [2, [{ row: 4, reason: 'filtered' }], [read.plots![0]!.outcome]]);
  assert.match(read.plots![0]!.sketchSvg!, /width="384".*Lund 2020.*<polygon.*Favours Walking/s);
  assert.equal(read.plots![0]!.forestSvg, undefined);
});

test('a plain file returns its proposed recipes, but no cells', async () => {
  const report = await body(creator().ask('POST', PREVIEW, { text: TIDY, headers: { 'Content-Type': 'text/csv' } }));
  assert.equal(report.recipes.length, 1);
  assert.equal(report.tables[0].rows, undefined);
  assert.ok(report.plots[0].forestSvg);
});

test('the same key replays an import, and refuses other recipes', async () => {
  const [admin, key] = [creator(), newKey()];
  const send = (recipe: object) => admin.ask('POST', IMPORT, { ...withLine({ recipes: [recipe] }, UNNAMED), key });
  const first = await send(RECIPE);
  const again = await send(RECIPE);
  assert.equal(first.json.report.recipes.length, 1);
  assert.deepEqual([again.json, again.headers.get('Idempotency-Replayed')], [first.json, 'true']);
  assert.equal((await send({ ...RECIPE, pool: 'SMD' })).problem.outcome, 'CommandDigestMismatch');
});

test('loading the file that made the project refuses only the number that was corrected since', async () => {
  const admin = creator();
  const answers = answerList({ direction: 'lower', scales: 'MD' });
  const review = Review.of(daemon, admin, (await body(admin.ask('POST', IMPORT, withLine({ answers }, TIDY)))).id);
  const stages: Schemas['StageView'][] = (await body(admin.get(`${review.path}/stages`))).items;
  const external = await External.ofForm(review, stages.find(({ formId }) => formId)!.formId!);
  const corrected = TIDY.replace('50,7,4', '50,6,4').split('\n');
  const { refusals } = await external.load(corrected, `reviewer=${admin.id}`, 'answer=direction=lower', 'dryRun=true');
  assert.deepEqual(
    refusals!.map(({ row, message }) => `${row} ${message.split(':')[0]}`),
    ['3 “Mean”'],
  );
});

test('a load meets the importer’s arms and results by name, in any order, and adds to them', async () => {
  const admin = creator();
  const answers = answerList({ direction: 'lower', scales: 'MD' });
  const first = `${TIDY.replace('50,7,4', '50,7,')}Berg 2019,Sleep,50,1,2,50,3,2\n`;
  const review = Review.of(daemon, admin, (await body(admin.ask('POST', IMPORT, withLine({ answers }, first)))).id);
  const stages: Schemas['StageView'][] = (await body(admin.get(`${review.path}/stages`))).items;
  const form = stages.find(({ formId }) => formId)!.formId!;
  const external = await External.ofForm(review, form);
  const reordered = [
    'Study,Outcome,n.c,mean.c,sd.c,n.e,mean.e,sd.e',
    'Berg 2019,Sleep,50,3,2,50,1,2',
    'Berg 2019,Pain,50,9,4,50,7,4',
  ];
  const { items } = await body(admin.get(`${review.path}/studies`));
  const berg = items.find(({ title }: Schemas['StudyView']) => title === 'Berg 2019');
  const session = `${review.path}/studies/${berg.id}/forms/${form}/session`;
  const countAnswers = async () => (await body(admin.get(session))).answers.length;
  const imported = await countAnswers();
  const { changed, refusals } = await external.load(reordered, `reviewer=${admin.id}`, 'answer=direction=lower');
  assert.deepEqual([changed, refusals ?? []], [1, []]);
  await external.adopt();
  assert.equal(await countAnswers(), imported + 1);
  await verified(review);
});

test('in any other form the creator’s arms get the ids that earlier releases gave every load', async () => {
  const admin = creator();
  const answers = answerList({ direction: 'lower', scales: 'MD' });
  const review = Review.of(daemon, admin, (await body(admin.ask('POST', IMPORT, withLine({ answers }, TIDY)))).id);
  const { items } = await body(admin.get('/v1/form-templates'));
  const { form } = await review.addForm(
    { target: 2 },
    items.find(({ id }: { id: string }) => id === 'outcomes').questions,
  );
  const external = await External.ofForm(review, form);
  const readers = [admin, await review.member('reviewer')];
  for (const { id } of readers)
    await external.load(TIDY.split('\n'), `reviewer=${id}`, 'answer=direction=lower', 'answer=design=parallel');
  await external.adopt();
  const [study] = (await body(admin.get(`${review.path}/studies`))).items;
  const paths = [];
  for (const reader of readers) {
    const session = await body(reader.get(`${review.path}/studies/${study.id}/forms/${form}/session`));
    paths.push(session.answers.map(({ path }: Schemas['AnswerView']) => JSON.stringify(path)).sort());
  }
  assert.match(paths[0].join(), /element/);
  assert.deepEqual(paths[0], paths[1]);
});

test('a load’s preview pools as the project’s kept answers say', async () => {
  const admin = creator();
  const answers = answerList({ direction: 'lower', 'scales:Pain': 'SMD' });
  const review = Review.of(daemon, admin, (await body(admin.ask('POST', IMPORT, withLine({ answers }, TIDY)))).id);
  const stages: Schemas['StageView'][] = (await body(admin.get(`${review.path}/stages`))).items;
  const external = await External.ofForm(review, stages.find(({ formId }) => formId)!.formId!);
  const { recipes, recipeAnswers } = await body(admin.get(`${review.path}/import-report`));
  const line = withLine({ recipes, answers: recipeAnswers }, TIDY);
  const { analyses } = await body(
    admin.ask('POST', `${external.path}/external-data/preview?reviewer=${admin.id}`, line),
  );
  assert.equal(analyses[0].measure, 'SMD');
});

test('a project keeps its recipes, also through a dump, and they read a corrected file', async () => {
  const admin = creator();
  const answers = answerList({ direction: 'lower', scales: 'MD' });
  const review = Review.of(daemon, admin, (await body(admin.ask('POST', IMPORT, withLine({ answers }, TIDY)))).id);
  const kept = await body(admin.get(`${review.path}/import-report`));
  assert.deepEqual(kept.recipeAnswers, answers);
  const file = dump(review);
  deleteProject(review);
  load(daemon, file, 0, '--keep-members');
  assert.deepEqual(await body(admin.get(`${review.path}/import-report`)), kept);
  await verified(review);

  const corrected = TIDY.replace('50,7,4', '50,6,4').replace('50,6,4', '50,5,4');
  assert.equal(estimateOf(await preview({ recipes: kept.recipes, answers: kept.recipeAnswers }, corrected)), '-3');
});

test('150 answers are taken', async () => {
  const { file, answers } = manyOutcomes(150);
  assert.equal((await preview({ answers: answers.slice(1) }, file)).ready, false);
  const { report } = await body(creator().ask('POST', IMPORT, withLine({ answers }, file)));
  assert.equal(report.counts.outcomes, 150);
});

test('a spooled body may have a line of 1 MiB beside a file at its own limit', async () => {
  const line = JSON.stringify({ recipes: [RECIPE] }).padEnd(MIB);
  const rows = `Note,no,,,,,,${'x'.repeat(50_000)}\n`.repeat(670);
  const file = `${UNNAMED}${rows}Note,no,,,,,,`.padEnd(32 * MIB, 'x');
  const send = (text: string) => creator().ask('POST', IMPORT, { text, headers: IMPORT_TYPE });
  assert.equal(estimateOf((await body(send(`${line}\n${file}`))).report), '-2');
  assert.equal((await send(`{}\n${file}x`)).problem.detail, 'The file exceeds the limit of 32 MiB.');
  assert.match((await send(`${line} \n${UNNAMED}`)).problem.detail, /line .* exceeds the limit of 1 MiB/);
});

test('a wrong line is refused with its cause', async () => {
  const answers = answerList({ direction: 'lower' });
  const revMan = revManFile([{ drug: 'Aspirin', rows: { Aas: [10, 20] } }]);
  const cases: [text: string, detail: RegExp, query?: string][] = [
    ['', /no line feed/],
    ['{}', /no line feed/],
    [TIDY, /must begin with a JSON object/],
    [`[]\n${TIDY}`, /must begin with a JSON object/],
    [`{"recipe":[]}\n${TIDY}`, /has the member `recipe`/],
    [`{"answers":{}}\n${TIDY}`, /`answers` is a list/],
    [`{"answers":[{"id":"control"}]}\n${TIDY}`, /^answers\[0\]\/value: /],
    [withLine({ answers: Array(5001).fill(answers[0]) }, TIDY).text, /the limit is 5000/],
    [withLine({ answers }, TIDY).text, /Both the line/, `?answers=${encodeURIComponent(JSON.stringify(answers))}`],
    [withLine({ recipes: [{ ...RECIPE, formula: 'C-F' }] }, UNNAMED).text, /^recipes\[0\].*formula/],
    [withLine({ recipes: [RECIPE] }, revMan).text, /RevMan file .* without `recipes`/],
  ];
  for (const [text, detail, query = ''] of cases)
    for (const path of [PREVIEW, IMPORT]) {
      const problem = await creator().refused('Malformed', 'POST', path + query, { text, headers: IMPORT_TYPE });
      assert.match(problem.detail, detail);
    }
  assert.equal((await preview({ answers: [] }, revMan)).recipes, undefined);
});

test('other uploads do not take the type', async () => {
  const { admin, path } = await Review.create(daemon);
  await admin.refused('UnsupportedMediaType', 'POST', `${path}/imports`, withLine({}, 'title\nA trial\n'));
});

function saved(name: string, content: string): string {
  writeFileSync(`${dataOf(daemon)}/${name}`, content, { mode: 0o600 });
  return `${dataOf(daemon)}/${name}`;
}

function run(person: Caller, words: string[], status = 0): string {
  return ctl(['project', ...words, '--server', daemon.api, '--token-file', saved('token', person.token)], status);
}

test('evidencectl reads recipes from a file, and writes them from a dry run and from the project', () => {
  const admin = creator();
  const sheet = saved('unnamed.csv', UNNAMED);
  const [tried, kept] = [saved('tried.json', ''), saved('kept.json', '')];
  const list = saved('list.json', JSON.stringify([RECIPE], null, 2));
  const dry = ['import', sheet, '--recipes', list, '--answer', 'subjects=people', '--dry-run'];
  assert.match(run(admin, [...dry, '--save-recipes', tried]), /ROWS TAKEN +FILTERED.*\n1 +2 +1 +0 +0 +Pain$/m);
  const { id } = JSON.parse(/^\{.*$/m.exec(run(admin, ['import', sheet, '--recipes', tried, '--json']))![0]);
  run(admin, ['report', '--project', id, '--save-recipes', kept]);
  assert.equal(readFileSync(kept, 'utf8'), readFileSync(tried, 'utf8'));
  assert.deepEqual(JSON.parse(readFileSync(kept, 'utf8')).answers, answerList({ subjects: 'people' }));
  assert.match(run(admin, ['import', sheet, '--recipes', saved('cut.json', '[{')], 1), /line 1, column 2/);
});

test('evidencectl sends answers that no address holds', () => {
  const { file, answers } = manyOutcomes(150);
  const options = answers.flatMap(({ id, value }) => ['--answer', `${id}=${value}`]);
  assert.match(run(creator(), ['import', saved('many.csv', file), ...options]), /Results: 300\./);
});
