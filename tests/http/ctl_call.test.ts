// `evidencectl call` reaches every operation by its name.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Daemon } from './support/daemon.js';
import { dataOf, evidencectl } from './support/integrity.js';

async function start(context: TestContext) {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const cwd = dataOf(daemon);
  const env = { EVIDENCED_CONTROL: daemon.control, EVIDENCED_PROJECT: '' };
  const run = (words: string[], input = '', status = 0) => {
    const result = spawnSync(evidencectl, ['call', ...words], { encoding: 'utf8', env, cwd, input });
    assert.equal(result.status, status, result.stdout + result.stderr);
    return result;
  };
  const call = (words: string[], body?: object) =>
    JSON.parse(run(body === undefined ? words : [...words, '@-'], JSON.stringify(body)).stdout);
  return { cwd, env, run, call };
}

test('it lists every operation of the description', async (context) => {
  const { run } = await start(context);
  const { paths } = JSON.parse(readFileSync('api/openapi.json', 'utf8'));
  const described = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods as Record<string, { 'x-command'?: string }>)
      .filter(([, operation]) => operation['x-command'] !== undefined)
      .map(([method, operation]) => `${operation['x-command']} ${method.toUpperCase()} ${path}`),
  );
  assert.ok(described.length > 400);
  assert.deepEqual(run([]).stdout.trim().replace(/ +/g, ' ').split('\n').sort(), described.sort());
});

test('it sends JSON and files, awaits an operation, and saves a download', async (context) => {
  const { cwd, env, run, call } = await start(context);
  const key = randomUUID();
  const create = () => call(['CreateProject', '--key', key], { name: 'Calls' }).id;
  env.EVIDENCED_PROJECT = create();
  assert.equal(create(), env.EVIDENCED_PROJECT);
  assert.equal(call(['getProject']).name, 'Calls');

  const file = 'title,year\nAspirin after stroke,2001\nIron in pregnancy,2010\n';
  const imported = JSON.parse(run(['CreateImport', 'source=Embase & more', '@-'], file).stdout);
  assert.match(run(['CreateImport', '--encoding', 'Klingon', '@-'], file, 3).stderr, /encoding/);
  assert.equal(imported.status, 'succeeded');
  assert.equal(call(['GetImportSource', `operation=${imported.id}`]).source, 'Embase & more');
  const { items } = call(['ListStudies', 'limit=1']);
  assert.equal(items.length, 1);
  assert.equal(call(['GetStudy', `study=${items[0].id}`]).title, items[0].title);

  assert.equal(run(['ExportReferencesCsv', '-o', 'references.csv']).stdout, '');
  assert.match(readFileSync(join(cwd, 'references.csv'), 'utf8'), /Iron in pregnancy/);
  assert.equal(run(['ExportReferencesCsv', 'asOf=never', '-o', 'refused.csv'], '', 3).stdout, '');
  assert.ok(!existsSync(join(cwd, 'refused.csv')));
});

test('it names what a command line lacks, and prints a refusal as its problem', async (context) => {
  const { env, run, call } = await start(context);
  assert.match(run(['GetProject'], '', 2).stderr, /needs --project/);
  env.EVIDENCED_PROJECT = call(['CreateProject'], { name: 'Calls' }).id;
  for (const [words, sentence] of [
    [['Unknown'], /no such operation/],
    [['GetStudy'], /needs study=VALUE/],
    [['GetStudy', randomUUID()], /NAME=VALUE/],
    [['GetProject', `project=${randomUUID()}`], /as --project/],
    [['GetProject', '@-'], /takes no body/],
    [['GetProject', 'If-Match=1\r\nOther: 2'], /printable ASCII/],
    [['GetProject', '-o', 'project.json'], /for downloads/],
    [['CreateImport'], /needs a file/],
  ] as const)
    assert.match(run([...words], '', 2).stderr, sentence);
  assert.equal(JSON.parse(run(['CreateProject'], '', 3).stdout).status, 400);
  assert.equal(JSON.parse(run(['GetStudy', 'study=../members'], '', 3).stdout).detail, 'The request URL is malformed.');
});
