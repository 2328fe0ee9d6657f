// Study locks, as the tests and the benchmark call them.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { newKey, type Caller, type Reply } from './caller.js';
import type { Daemon } from './daemon.js';

export const evidencectl = resolve(process.env['EVIDENCED_BIN'] ?? 'build/test', 'evidencectl');

/** MongoDB needs a home map even for one daemon. A lone node never uses its address. */
export const singleNode: Record<string, string> =
  process.env['EVIDENCED_TEST_STORE'] === 'mongodb' ? { 'lock-node': 'a', 'lock-homes': 'a=127.0.0.1:1' } : {};

export async function ctl(
  daemon: Daemon,
  ...words: string[]
): Promise<{ status: number | null; out: string; error: string }> {
  const child = spawn(evidencectl, words, { env: { ...process.env, EVIDENCED_CONTROL: daemon.control } });
  const [out, error] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]);
  return { status: child.exitCode, out: out.trim(), error };
}

/** `study` is the study's path. Returns the token. */
export async function lock(caller: Caller, study: string, options: object = {}): Promise<string> {
  const reply = await caller.post(`${study}/lock`, { lockId: newKey(), leaseMs: 600_000, ...options });
  assert.equal(reply.status, 200, reply.text);
  return (reply.json as { token: string }).token;
}

export function retitle(
  caller: Caller,
  study: string,
  token: string,
  metadataVersion: number,
  title: string,
  key = newKey(),
): Promise<Reply> {
  return caller.ask('POST', `${study}/correction`, {
    key,
    headers: { 'Lock-Token': token },
    body: { metadataVersion, set: { title } },
  });
}

/** The sum of the series that start with `name`, over all the daemons. */
export async function metric(daemons: Daemon[], name: string): Promise<number> {
  const pages = await Promise.all(daemons.map(async (daemon) => (await fetch(`${daemon.admin}/metrics`)).text()));
  return pages
    .join('')
    .split('\n')
    .filter((line) => line.startsWith(name))
    .reduce((sum, line) => sum + Number(line.split(' ').pop()), 0);
}
