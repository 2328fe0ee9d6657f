// A daemon whose data directory is a small tmpfs, in a mount namespace with a /dev/shm of its own.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdtempSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { TestContext } from 'node:test';
import { Daemon } from './daemon.js';

export type SmallDisk = {
  daemon: Daemon;
  /** The data directory, as the test can reach it. */
  data: string;
  /** Leaves so many bytes free, on the data disk or in the daemon's /dev/shm. */
  fill: (place: 'disk' | 'memory', freeBytes?: number) => void;
};

export async function startOnSmallDisk(context: TestContext): Promise<SmallDisk> {
  // Not in TMPDIR, which may be the /dev/shm that the namespace hides.
  const folder = mkdtempSync('/tmp/evidenced-disk-');
  const places = { disk: join(folder, 'disk'), memory: '/dev/shm' };
  const mount =
    'mkdir "$0" && mount -t tmpfs -o size=160m none "$0" && mount -t tmpfs -o size=64m none /dev/shm && echo && exec cat';
  const holder = spawn('unshare', ['-rm', 'sh', '-c', mount, places.disk], { stdio: ['pipe', 'pipe', 'inherit'] });
  await once(holder.stdout, 'data');

  const program = resolve(process.env['EVIDENCED_BIN'] ?? 'build/test', 'evidenced');
  writeFileSync(
    join(folder, 'evidenced'),
    `#!/bin/sh\nexec nsenter --user --mount --preserve-credentials -t ${holder.pid} '${program}' "$@"\n`,
    { mode: 0o755 },
  );
  const { TMPDIR: usual } = process.env;
  process.env['TMPDIR'] = folder; // for the daemon's keys
  const starting = Daemon.start({ data: join(places.disk, 'data'), store: 'embedded' }, {}, folder);
  if (usual === undefined) delete process.env['TMPDIR'];
  else process.env['TMPDIR'] = usual;
  context.after(async () => {
    holder.stdin.end();
    await starting.then((started) => started.done()).finally(() => rmSync(folder, { recursive: true }));
  });
  const daemon = await starting;

  return {
    daemon,
    data: `/proc/${holder.pid}/root${places.disk}/data`,
    fill(place, freeBytes = 0) {
      const directory = `/proc/${holder.pid}/root${places[place]}`;
      const { bavail, bsize } = statfsSync(directory);
      try {
        appendFileSync(join(directory, 'filler'), Buffer.alloc(Math.max(0, bavail * bsize - freeBytes)));
      } catch (error) {
        assert.equal((error as NodeJS.ErrnoException).code, 'ENOSPC'); // the daemon wrote meanwhile
      }
    },
  };
}
