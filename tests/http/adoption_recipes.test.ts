// A table of results is loaded into an existing review by recipes.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { External } from './support/adoption.js';
import { summaryOf } from './support/bulk.js';
import { Caller, newKey, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load as loadDump } from './support/dump.js';
import { approve } from './support/gold.js';
import { ctl, dataOf } from './support/integrity.js';
import { DIVIDED_CONTROL, RECIPE, UNNAMED, answerList, manyOutcomes, withLine } from './support/recipes.js';
import { cells, exported } from './support/results.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

const DESIGN = answerList({ design: 'parallel' });
const LINE = { recipes: [RECIPE], answers: DESIGN };
const STUDIES = ['Lund 2020', 'Berg 2019', 'Moe 2021', 'Vik 2018'].map((name) => ({
  title: `The trial of ${name}`,
  authors: `${name.slice(0, -5)}, A`,
  year: Number(name.slice(-4)),
}));

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

async function setUp({ studies = STUDIES, size = 'integer' as 'integer' | 'decimal' } = {}) {
  const review = await Review.create(daemon);
  const { items } = await body(review.admin.get('/v1/form-templates'));
  const questions: Schemas['QuestionInput'][] = items.find(({ id }: { id: string }) => id === 'outcomes').questions;
  await review.addForm(
    { target: 1 },
    questions.map((each) => (each.measures === 'participants' ? { ...each, kind: size } : each)),
  );
  if (studies.length > 0) await review.addStudies(studies);
  const ada = await review.member('reviewer');
  const external = await External.ofForm(review);
  const path = (...more: string[]) => external.loadPath(`reviewer=${ada.id}`, ...more);
  const previewPath = (...more: string[]) => path(...more).replace('?', '/preview?');
  return {
    review,
    ada,
    external,
    path,
    previewPath,
    preview: (line: object, file: string, ...more: string[]): Promise<Schemas['ResultsPreview']> =>
      body(review.admin.ask('POST', previewPath(...more), withLine(line, file))),
    load: (line: object, file: string, ...more: string[]) =>
      summaryOf(review.admin.finish(path(...more), withLine(line, file))),
    kept: async (): Promise<Schemas['LoadRecipesView'][]> =>
      (await body(review.admin.get(`${review.path}/import-report`))).loads ?? [],
  };
}

test('the preview shows the cells of an unknown table, and then reads it as that of a project does', async () => {
  const { preview } = await setUp();
  const blank = await preview({}, UNNAMED);
  assert.deepEqual([blank.isResults, blank.ready, blank.tables[0]!.rows!.length], [false, false, 4]);

  const open = await preview({ recipes: [RECIPE] }, UNNAMED);
  const asked = open.questions.filter((question) => question.open && !question.doubt).map(({ id }) => id);
  assert.deepEqual([open.isResults, open.ready, asked], [true, false, ['design']]);
  const creator = new Caller(daemon, 'evidenced:create-project');
  const own = await body(creator.ask('POST', '/v1/project-imports/preview', withLine({ recipes: [RECIPE] }, UNNAMED)));
  for (const member of ['tables', 'recipes', 'recipeResults', 'differences', 'analyses', 'plots'] as const)
    assert.deepEqual(open[member], own[member], member);

  const { ready, recipeAnswers } = await preview(LINE, UNNAMED, 'encoding=utf-8');
  assert.deepEqual([ready, recipeAnswers], [true, DESIGN]);
});

test('the preview does not refuse a file that is no table of results', async () => {
  const { preview } = await setUp();
  assert.equal((await preview({}, 'TY  - JOUR\nTI  - A trial\nER  - \n')).isResults, false);
  assert.equal((await preview({}, 'title,decision\nA trial,include\n')).isResults, false);
});

test('the preview reads each reviewer’s rows apart, and counts them all', async () => {
  const { preview } = await setUp();
  const rows = ['Ada', 'Bo'].flatMap((name) => [`Lund 2020,${name},Pain,1,20`, `Berg 2019,${name},Pain,2,20`]);
  const file = ['Study,Reviewer,Outcome,Cases,N', ...rows].join('\n');
  const { ready, recipeResults, analyses, plots } = await preview(
    { answers: [...DESIGN, ...answerList({ direction: 'lower' })] },
    file,
  );
  assert.deepEqual([ready, recipeResults![0]!.taken, analyses![1]!.studyCount], [true, 4, 2]);
  assert.deepEqual(
    plots!.map(({ reviewer }) => reviewer),
    ['Ada', 'Bo'],
  );
});

test('a load names an answer whose subject the file lacks', async () => {
  const { load } = await setUp();
  const answers = [...DESIGN, ...answerList({ 'direction:Pian': 'higher' })];
  const { omissions } = await load({ ...LINE, answers }, UNNAMED, 'dryRun=true');
  assert.match(JSON.stringify(omissions), /Nothing asked for the answer to “direction:Pian”/);
});

test('recipes load a table, and the project keeps those of its latest loads', async () => {
  const { review, external, load, kept } = await setUp();
  await load(LINE, UNNAMED, 'dryRun=true');
  assert.deepEqual(await kept(), []);
  const { changed, fileBytes } = await load(LINE, UNNAMED);
  assert.deepEqual([changed, fileBytes], [2, UNNAMED.length]);
  const [first] = await kept();
  assert.deepEqual([first!.stageId, first!.recipeAnswers], [external.stage, DESIGN]);
  assert.equal((await load({ recipes: first!.recipes, answers: first!.recipeAnswers }, UNNAMED)).changed, 0);
  assert.equal((await kept()).length, 1);

  const skipped = [11, 12, 13, 14, 15];
  for (const row of skipped) await load({ ...LINE, recipes: [{ ...RECIPE, skip: [row] }] }, UNNAMED);
  const latest = await kept();
  assert.deepEqual(
    latest.map(({ recipes }) => recipes![0]!.skip![0]),
    skipped.reverse(),
  );
  await external.adopt();
  await approve(review);
  assert.deepEqual(cells(await exported(review, 'effects.csv'), 'study', 'm1i'), ['Berg 2019|7', 'Lund 2020|6']);
  const file = dump(review);
  deleteProject(review);
  loadDump(daemon, file, 0, '--keep-members');
  assert.deepEqual(await kept(), latest);
  await verified(review);
});

test('the same key replays a load, and refuses other recipes', async () => {
  const { review, path } = await setUp();
  const key = newKey();
  const send = (line: object) => review.admin.finish(path(), { ...withLine(line, UNNAMED), key });
  const first = await body(send(LINE));
  assert.equal((await body(send(LINE))).id, first.id);
  const other = await send({ ...LINE, recipes: [{ ...RECIPE, skip: [2] }] });
  assert.equal(other.problem.outcome, 'CommandDigestMismatch');
});

test('150 answers are taken', async () => {
  const { load } = await setUp();
  const { file, answers } = manyOutcomes(150);
  assert.equal((await load({ answers: [...answers, ...DESIGN] }, file)).changed, 2);
});

test('recipes are never ignored', async () => {
  const { review, ada, path, previewPath } = await setUp();
  const file = withLine(LINE, UNNAMED);
  await review.admin.refused('Malformed', 'POST', path('answer=direction=lower'), file);
  await review.admin.refused('Malformed', 'POST', path('decision=include'), file);
  const asQuestions = withLine({ ...LINE, answers: answerList({ layout: 'questions' }) }, UNNAMED);
  await review.admin.refused('Malformed', 'POST', path(), asQuestions);

  const wrong = withLine({ recipes: [{ ...RECIPE, pool: 'median' }] }, UNNAMED);
  assert.match((await review.admin.refused('Malformed', 'POST', previewPath(), wrong)).detail, /^recipes\[0\]/);
  assert.match((await review.admin.finish(path(), wrong)).json.errors[0].message, /^recipes\[0\]/);

  const { id } = await body(review.admin.post(`${review.path}/stages`, { name: 'No form', source: 'external' }));
  const formless = new External(review, id).loadPath(`reviewer=${ada.id}`);
  assert.match((await review.admin.refused('Malformed', 'POST', formless, file)).detail, /no published form/);
});

test('a form whose n is a decimal takes a divided control', async () => {
  const line = { answers: [...DESIGN, ...answerList({ direction: 'lower', outcome: 'Pain' })] };
  const whole = await setUp();
  assert.doesNotMatch(JSON.stringify((await whole.preview(line, DIVIDED_CONTROL)).analyses ?? ''), /"studyCount":4/);
  const { review, external, load } = await setUp({ size: 'decimal' });
  await load(line, DIVIDED_CONTROL);
  await external.adopt();
  await approve(review);
  assert.deepEqual(cells(await exported(review, 'effects.csv'), 'n2i'), ['8', '8', '7.5', '3.33']);
});

test('evidencectl adds the missing studies and loads by recipes, which the project gives back', async () => {
  const { review, ada, external } = await setUp({ studies: [] });
  const at = (name: string) => `${dataOf(daemon)}/${name}`;
  writeFileSync(at('token'), review.admin.token, { mode: 0o600 });
  writeFileSync(at('sheet.csv'), UNNAMED);
  writeFileSync(at('recipes.json'), JSON.stringify({ ...LINE, answers: answerList({ design: 'cluster' }) }));
  const run = (words: string[], status = 0) =>
    ctl([...words, '--project', review.project, '--server', daemon.api, '--token-file', at('token')], status);
  const loading = ['adoption', 'load', at('sheet.csv'), '--to-stage', external.stage, '--reviewer', ada.id];
  const report = ['project', 'report', '--stage', external.stage, '--save-recipes', at('kept.json')];
  assert.match(run(report, 1), /There are no recipes/);

  const printed = run([...loading, '--import', '--recipes', at('recipes.json'), '--answer', 'design=parallel']);
  assert.match(printed, /^1 +2 +1 +0 +0 +Pain$/m);
  run(report);
  assert.deepEqual(JSON.parse(readFileSync(at('kept.json'), 'utf8')).answers, DESIGN);
  run([...loading, '--dry-run', '--recipes', at('kept.json'), '--save-recipes', at('tried.json')]);
  assert.equal(readFileSync(at('tried.json'), 'utf8'), readFileSync(at('kept.json'), 'utf8'));

  const { file, answers } = manyOutcomes(150);
  writeFileSync(at('sheet.csv'), file);
  run([...loading, ...[...answers, ...DESIGN].flatMap(({ id, value }) => ['--answer', `${id}=${value}`])]);
});
