// A program that was written against release 0.6.0 of the client still compiles.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

const PROGRAM = `
import type { AnyProblem, Client, Schemas } from '../package/dist/index.js';

const COMPLETE = '/v1/projects/{project}/stages/{stage}/complete';
const request = { path: { project: '', stage: '' }, body: {} };
type Added<T, Outcome> = Extract<T, { outcome: Outcome }>;
const none = <T extends never>(..._: T[]) => {};

export async function released(client: Client) {
  const sent = await client.commands.send('post', COMPLETE, request);
  if (sent.outcome === 'StageCompleted') return sent.detail;
  const read = await client.reads.get('/v1/projects/{project}/operations/{operation}', { path: { project: '', operation: '' } });
  none<Added<typeof read, 'SizeLimitExceeded' | 'StageCompleted' | 'NotReady'>>();
  none<Added<AnyProblem, 'NotReady' | 'Cancelled'>>();
}

export const isRetryable = (problem: Schemas['Refused']): false => problem.retryable;

export async function withRefusals(client: Client) {
  const ended = await client.operations.run(COMPLETE, request, { refusalAsProblem: true });
  if (ended.outcome === 'NotReady') return ended.operation?.result;
  const followed = await client.operations.follow('', '', { refusalAsProblem: true });
  return followed.outcome === 'Cancelled';
}
`;

test('a plain read of an operation lacks its refusals in its types', (context) => {
  const build = join(dirname(fileURLToPath(import.meta.url)), '../..');
  const folder = mkdtempSync(`${build}/program-`);
  context.after(() => rmSync(folder, { recursive: true }));
  const compilerOptions = { strict: true, noEmit: true, skipLibCheck: true, module: 'nodenext', types: [] };
  writeFileSync(`${folder}/tsconfig.json`, JSON.stringify({ compilerOptions }));
  writeFileSync(`${folder}/program.ts`, PROGRAM);
  const { status, stdout, stderr } = spawnSync('node_modules/.bin/tsc', ['-p', folder], { encoding: 'utf8' });
  assert.equal(status, 0, stdout + stderr);
});
