// Who the people of evidenced-local are.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { ctl } from '../../http/support/integrity.js';

const env = { ...process.env, PATH: `${process.env['EVIDENCED_BIN']}:${process.env['PATH']}` };
const ADA_OF_EARLIER_RELEASES = '6b39d944-3733-8913-930e-0e8b9f2c9c26';

/** The ids in Ada's and Ben's sign-in links. */
async function peopleOf(directory: string, isHeld = false): Promise<string[]> {
  const child = spawn('bin/evidenced-local', [directory, '0'], { env, stdio: ['ignore', 'pipe', 'inherit'] }),
    exited = once(child, 'exit');
  const ids: string[] = [];
  let isConfirmed = false;
  for await (const line of createInterface(child.stdout)) {
    if (line.startsWith('evidencectl access confirm')) isConfirmed = Boolean(execFileSync('sh', ['-c', line], { env }));
    if (ids.push(...(line.match(/(?<=#\/sign-in\/)[^.]+/) ?? [])) === 2) break;
  }
  child.kill();
  await exited;
  assert.equal(isConfirmed, isHeld);
  return ids;
}

test('each new directory has its own people, and an earlier one keeps the shared id', async (t) => {
  const root = mkdtempSync(join(tmpdir(), 'evidenced-local-'));
  t.after(() => rmSync(root, { recursive: true }));
  mkdirSync(`${root}/earlier`);
  execFileSync(
    'evidencectl',
    ['key', 'new', '--key', `${root}/earlier/key.json`, '--jwks', `${root}/earlier/jwks.json`],
    { env },
  );
  const first = await peopleOf(`${root}/first`),
    second = await peopleOf(`${root}/second`),
    earlier = await peopleOf(`${root}/earlier`);
  assert.equal(new Set([...first, ...second, ...earlier]).size, 6);
  assert.equal(earlier[0], ADA_OF_EARLIER_RELEASES);
  assert.deepEqual(await peopleOf(`${root}/first`), first);
});

test('after a restore it keeps serving, and names the command that opens it', async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'evidenced-local-'));
  t.after(() => rmSync(directory, { recursive: true }));
  const people = await peopleOf(directory);
  ctl(['store', 'restored', '--data', `${directory}/data`]);
  assert.deepEqual(await peopleOf(directory, true), people);
});
