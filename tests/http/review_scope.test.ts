// A review's kind of question and its subjects, from the templates to the protocol.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { Daemon } from './support/daemon.js';
import { ctl, dataOf } from './support/integrity.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';

async function start(context: TestContext) {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const { admin, path } = await Review.create(daemon);
  const templates = () => body(admin.get('/v1/form-templates'));
  return { daemon, admin, path, templates };
}

const formOf = (questions: unknown[]) => ({ name: 'Form', capacity: { target: 1 }, questions });

test('the outcome tables ask for covariates and offer observational designs', async (context) => {
  const { admin, path, templates } = await start(context);
  const { questions } = (await templates()).items[0];
  await body(admin.post(`${path}/forms`, formOf(questions)));
  const designs = questions[0].options.map(({ id }: any) => id);
  assert.deepEqual(designs, ['parallel', 'cluster', 'crossover', 'cohort', 'caseControl', 'crossSectional', 'other']);
  assert.ok(questions.some(({ measures }: any) => measures === 'adjustedFor'));
});

test('a new review states its scope, and a client that leaves it out does not erase it', async (context) => {
  const { admin } = await start(context);
  const scope = { kind: 'association', subjects: 'animals' };
  const path = `/v1/projects/${(await body(admin.post('/v1/projects', { name: 'Lead', ...scope }))).id}/protocol`;
  const first = await body(admin.get(path));
  assert.equal(first.version, 1);
  assert.deepEqual(first.statements, scope);

  const { json } = await admin.post(path, { baseVersion: 1, statements: { question: 'Why?' } });
  assert.deepEqual(
    json.errors.map(({ pointer }: { pointer: string }) => pointer),
    ['/statements/kind', '/statements/subjects'],
  );
  await body(admin.post(path, { baseVersion: 1, statements: { ...scope, subjects: 'people' } }));
  assert.deepEqual((await body(admin.get(path))).statements, { kind: 'association', subjects: 'people' });
});

test('evidencectl creates a project with its scope, and shows it', async (context) => {
  const { daemon } = await start(context);
  const control = ['--control', `${dataOf(daemon)}/control.sock`];
  const id = ctl(['project', 'create', 'Lead', '--kind', 'singleGroup', '--subjects', 'animals', ...control]).trim();
  const shown = ctl(['protocol', 'show', '--project', id, ...control]);
  assert.match(shown, /singleGroup/);
  assert.match(shown, /animals/);
});
