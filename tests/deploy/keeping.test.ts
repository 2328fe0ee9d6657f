// Backups, as docs/operating/backups.md and deploy/kubernetes tell it.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { dirname, join, resolve } from 'node:path';
import { chownSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { createInterface } from 'node:readline';
import { after, before, test } from 'node:test';
import { Daemon } from '../http/support/daemon.js';
import { chart, manifests, wrong, type Thing } from './support/kubernetes.js';
import { documents, output, programs, run, text, tool, without } from './support/tools.js';

const fresh = mkdtempSync(join(tmpdir(), 'evidenced-keeping-'));
const path = { PATH: `${resolve(programs)}:${resolve('bin')}:${process.env['PATH']}` };
let daemon: Daemon, data: string, kept: string;

const ctl = (...words: string[]) => output('evidencectl', words, { ...path, EVIDENCED_DATA: data }).trim();
const projects = () => ctl('project', 'list').split('\n').slice(1).map(line => line.split(/\s+/)[1]).sort();

before(async () => {
  daemon = await Daemon.start();
  data = dirname(daemon.control);
  ctl('project', 'create', 'Before');
  kept = join(data, 'backup-1');
  ctl('backup', kept);
  ctl('project', 'create', 'After');
});
after(async () => {
  await daemon.done();
  rmSync(fresh, { recursive: true, force: true });
});

test('the drill of docs/operating/backups.md restores a backup beside the daemon and finds it whole', () => {
  const drill = /\n## A drill\n[^]*?\n\n((?: {4}.*\n|\n)+)/.exec(text('docs/operating/backups.md'))![1]!.replace(/^ {4}/gm, '');
  const { status, stdout, stderr } = run('sh', ['-ec', `cd "$0"\ntrap 'kill $! 2>/dev/null || :' EXIT\n${drill}`, fresh], { ...path, BACKUP: kept });
  assert.equal(status, 0, stdout + stderr);
  assert.match(stdout, /^findings +0$/m);
  assert.deepEqual(projects(), ['After', 'Before']);
});

const backupContainer = (things: Thing[]) =>
  things.find(({ spec }) => spec?.template)!.spec.template.spec.containers.find(({ name }: { name: string }) => name === 'backup');

test('a pod with the embedded store backs it up at once, and ends when it is told to', { skip: without(tool('kubectl')) || without(tool('helm')) }, async (context) => {
  assert.equal(backupContainer(manifests('mongodb')), undefined);
  assert.match(backupContainer(chart('storage.backupDays=30')).command[2], /evidenced-backup 30;/);
  if (process.getuid?.() === 0) chownSync(data, 1, 0); // the root of a volume is not the pod's user's
  const [shell, ...words] = backupContainer(manifests('embedded')).command;
  const container = spawn(shell, words, { stdio: ['ignore', 'pipe', 'inherit'], env: { ...path, EVIDENCED_DATA: data }, detached: true });
  context.after(() => process.kill(-container.pid!, 'SIGKILL')); // its sleep, as the end of a container would
  await once(container.stdout, 'data');
  assert.match(ctl('store', 'check', join(data, 'backups', readdirSync(join(data, 'backups'))[0]!)), /The backup is whole/);
  container.kill('SIGTERM');
  assert.equal((await once(container, 'exit'))[1], null);
});

test('the job for Kubernetes waits for the end of the daemon, then puts a backup in the place of the store', { skip: without(tool('kubectl')) }, async () => {
  const job = documents(text('deploy/kubernetes/embedded/restore.yaml'))[0];
  assert.deepEqual(wrong([job]), []);
  const { command: [shell, ...words] } = job.spec.template.spec.containers[0];
  const options = manifests('embedded').find(thing => thing.kind === 'ConfigMap')!.data!;
  const here = words.map((word: string) => word.replaceAll('/data', data)), environment = { ...path, ...options, BACKUP: kept };

  const impatient = run(shell, here.map((word: string) => word.replace('flock -w 60', 'flock -w 0')), environment);
  assert.equal(impatient.status, 1);
  assert.match(impatient.stderr, /It still runs/);
  const restoring = spawn(shell, here, { stdio: ['ignore', 'ignore', 'pipe'], env: environment }), ended = once(restoring, 'exit');
  const [said] = await once(createInterface({ input: restoring.stderr }), 'line');
  assert.equal(said, 'The daemon runs: waiting for its end.');
  daemon.signal('SIGTERM');
  assert.equal(await daemon.ended(), 0);
  assert.deepEqual(await ended, [0, null]);
  await daemon.restart();
  assert.deepEqual(projects(), ['Before']);
  assert.match(ctl('access', 'confirm'), /wasUnconfirmed +no/);
  assert.equal(readdirSync(data).filter(name => name.startsWith('store-before-')).length, 1);
});
