// The operator's dump and load.
import { randomUUID } from 'node:crypto';
import type { Daemon } from './daemon.js';
import { ctl, dataOf } from './integrity.js';
import type { Review } from './review.js';

/** Returns the file, which is in the data directory. */
export function dump({ daemon, project }: Review): string {
  const file = `${dataOf(daemon)}/${randomUUID()}.evdump`;
  ctl(['project', 'dump', '--control', daemon.control, '--project', project, '-o', file]);
  return file;
}

export const load = (daemon: Daemon, file: string, status = 0, ...flags: string[]) =>
  ctl(['project', 'load', file, '--control', daemon.control, ...flags], status);

export function deleteProject({ daemon, project }: Review): void {
  ctl(['project', 'archive', '--control', daemon.control, '--project', project]);
  ctl(['project', 'delete', '--control', daemon.control, project]);
}

export function blocksOf(bytes: Buffer): Buffer[] {
  const blocks = [];
  for (let at = 0; at < bytes.length;) blocks.push(bytes.subarray(at, (at += bytes.readUInt32LE(at + 12))));
  return blocks;
}
