// What the tests of restores and store moves share.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync, renameSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { until } from '../locks/cluster.js';
import type { Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { recordedClock, recordedSync } from './recording.js';
import type { Review } from './review.js';
import { body } from './screening.js';

export const evidencectl = resolve(process.env['EVIDENCED_BIN'] ?? 'build/test', 'evidencectl');

export const dataOf = (daemon: Daemon) => dirname(daemon.control);

/** Both outputs of a run that must end with this status. */
export function ctl(words: string[], expected = 0, env: Record<string, string> = {}): string {
  return recordedSync(`evidencectl ${words[0]}`, () => {
    const { status, stdout, stderr } = spawnSync(evidencectl, words, {
      encoding: 'utf8',
      env: { ...recordedClock, ...env },
    });
    assert.equal(status, expected, stdout + stderr);
    return stdout + stderr;
  });
}

/** Renames a stopped daemon's store to `before`, and restores the directory of this name beside it. */
export function restore(daemon: Daemon, backup: string, ...flags: string[]): string {
  const data = dataOf(daemon);
  renameSync(`${data}/store`, `${data}/before`);
  return ctl(['restore', `${data}/${backup}`, '--data', data, ...flags]);
}

/** Ends the hold that a restore may have put on everybody's access. */
export const confirmAccess = (daemon: Daemon) => ctl(['access', 'confirm', '--control', daemon.control]);

/** The name of the largest table of a store or a backup. It holds records. */
export function largestTable(directory: string): string {
  const size = (name: string) => statSync(`${directory}/${name}`).size;
  return readdirSync(directory)
    .filter((name) => name.endsWith('.sst'))
    .sort((a, b) => size(b) - size(a))[0]!;
}

export async function checked(review: Review): Promise<Schemas['IntegrityView']> {
  const read = () => body(review.admin.get(`${review.path}/integrity`));
  await until('the integrity check', async () => (await read()).checkedAt !== undefined);
  return read();
}

export const oneProjectIs = (daemon: Daemon, state: string) =>
  until(`one ${state} project`, async () =>
    (await (await fetch(`${daemon.admin}/metrics`)).text()).includes(
      `evidenced_integrity_projects{state="${state}"} 1\n`,
    ),
  );
