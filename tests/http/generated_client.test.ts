// A front end compiles against the types that openapi-typescript generates from the served description.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';

const FRONT_END = `
import createClient from 'openapi-fetch';
import type { components, paths } from './api.js';

const SAVE = '/v1/projects/{project}/studies/{study}/forms/{form}/session/save';

export async function save(body: components['schemas']['SaveRequest']): Promise<string | number | null | undefined> {
  const params = { path: { project: '', study: '', form: '' }, header: { 'Idempotency-Key': '' } };
  const { data, error } = await createClient<paths>().POST(SAVE, { params, body });
  if (error === undefined) return data.state === 'addedLater' ? null : data.versionId;
  // @ts-expect-error Only some refusals have this member.
  void error.current;
  if (error.outcome === 'StaleBase') return error.current;
  if (error.outcome === 'ValidationFailed') return error.errors[0].code === 'addedLater' ? null : error.detail;
  return error.retryable ? null : error.detail;
}
`;

function run(tool: string, ...words: string[]): void {
  const { status, stdout, stderr } = spawnSync(`node_modules/.bin/${tool}`, words, { encoding: 'utf8' });
  assert.equal(status, 0, stdout + stderr);
}

test('a refusal narrows by its outcome, and the enums of responses stay open', (t) => {
  const folder = mkdtempSync('build/generated-client-'); // inside the checkout, to find openapi-fetch
  t.after(() => rmSync(folder, { recursive: true }));
  const compilerOptions = { strict: true, noEmit: true, skipLibCheck: true, module: 'nodenext', types: [] };
  writeFileSync(`${folder}/tsconfig.json`, JSON.stringify({ compilerOptions }));
  writeFileSync(`${folder}/front-end.ts`, FRONT_END);
  run('openapi-typescript', 'api/openapi.json', '-o', `${folder}/api.d.ts`);
  run('tsc', '-p', folder);
});
