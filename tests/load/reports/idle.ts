// What projects cost while nothing happens in them. tests/load/README.md has the method.
// idle DIRECTORY SECONDS PROJECTS...
import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Daemon } from '../../http/support/daemon.js';
import { dataOf } from '../../http/support/integrity.js';
import { Client } from './client.js';

const FEW_PROJECTS = 10;
const SEARCHED_STUDIES = 700;
const CONNECTIONS = 8;
const SAVES = 20;
const SAVE_PAUSE_MS = 500;
const QUIET_READS_PER_SECOND = 25;
const TARGET = 1.5;

const [directory = '', secondsText = '60', ...sizes] = process.argv.slice(2);
const seconds = Number(secondsText);
const onMongodb = process.env['EVIDENCED_TEST_STORE'] === 'mongodb';
const CALLS = onMongodb ? ['messages'] : ['reads', 'commits'];

async function counted(daemon: Daemon, counters: string[]): Promise<number> {
  const metrics = await (await fetch(`${daemon.admin}/metrics`)).text();
  const valueOf = (name: string) => Number(new RegExp(`^evidenced_store_${name}_total (.+)$`, 'm').exec(metrics)![1]);
  return counters.reduce((sum, name) => sum + valueOf(name), 0);
}

async function increase(daemon: Daemon, counters: string[], work: () => Promise<unknown>): Promise<number> {
  const before = await counted(daemon, counters);
  await work();
  return (await counted(daemon, counters)) - before;
}

const perSecond = async (daemon: Daemon, counters: string[], duration: number) =>
  (await increase(daemon, counters, () => setTimeout(duration * 1000))) / duration;

async function awaitQuiet(daemons: Daemon[]): Promise<void> {
  for (const daemon of daemons) while ((await perSecond(daemon, ['reads'], 3)) > QUIET_READS_PER_SECOND);
}

/** The jobs that run once a minute visit each project that was written to, also by a catch-up at start-up. */
async function awaitSettled(daemons: Daemon[]): Promise<void> {
  await awaitQuiet(daemons);
  await setTimeout(61_000);
  await awaitQuiet(daemons);
}

async function awaitReady(daemon: Daemon): Promise<void> {
  while (!(await fetch(`${daemon.admin}/readyz`)).ok) await setTimeout(50);
}

async function restartWithoutIndex(daemon: Daemon): Promise<Daemon> {
  await daemon.kill();
  rmSync(join(dataOf(daemon), 'index'), { recursive: true });
  await daemon.restart();
  return daemon;
}

async function addProjects(admin: Client, count: number): Promise<void> {
  const add = async () => {
    while (count-- > 0) {
      const { id } = await admin.post('/v1/projects', { name: 'Dormant' });
      await admin.post(`/v1/projects/${id}/studies/batch`, { studies: [{ title: 'A study' }] });
    }
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, add));
}

/** Returns the project's path, and a function that saves the next version of one form. */
async function addUsedProject(admin: Client): Promise<{ path: string; save: () => Promise<void> }> {
  const path = `/v1/projects/${(await admin.post('/v1/projects', { name: 'Used' })).id}`;
  const reviewer = new Client(admin.daemon);
  await admin.post(`${path}/members`, { investigatorId: reviewer.id, roles: ['reviewer'] });
  const questions = [{ id: 'n', label: 'N', kind: 'integer' }];
  const { id: form } = await admin.post(`${path}/forms`, { name: 'Form', capacity: { target: 2 }, questions });
  const { id: stage } = await admin.post(`${path}/stages`, { name: 'Extraction', formId: form });
  await admin.post(`${path}/forms/${form}/publications`, { baseVersion: 2 });
  let study = '';
  for (let first = 0; first < SEARCHED_STUDIES; first += 100) {
    const studies = Array.from({ length: 100 }, (_, i) => ({
      title: `Trial ${first + i}`,
      doi: `10.1/${first + i}`,
    }));
    study = (await admin.post<{ rows: { studyId: string }[] }>(`${path}/studies/batch`, { studies })).rows[0]!.studyId;
  }
  let last: { versionId: string; answers: { revision: string }[] } | undefined;
  let value = 0;
  const save = async () => {
    const answers = [{ question: 'n', value: ++value, baseRevision: last?.answers[0]!.revision ?? null }];
    const body = { stage, formVersion: 1, baseVersion: last?.versionId ?? null, draft: null, answers };
    last = await reviewer.post<typeof last>(`${path}/studies/${study}/forms/${form}/session/save`, body);
  };
  return { path, save };
}

/** From the first request to a daemon without index files until a search is complete. */
async function firstSearchSeconds(admin: Client, path: string): Promise<number> {
  const began = performance.now();
  for (;;) {
    const page = JSON.parse((await admin.get(`${path}/search?q=trial`)).toString()) as {
      indexing?: boolean;
      items: unknown[];
    };
    assert.ok(page.items.length > 0);
    if (!page.indexing) return (performance.now() - began) / 1000;
    await setTimeout(50);
  }
}

type Costs = { idle: number; saving: number; searchSeconds: number; idleOfTwo?: number };

async function measure(projects: number): Promise<Costs> {
  const daemon = await Daemon.start();
  const admin = new Client(daemon);
  await addProjects(admin, projects - 1);
  const { path, save } = await addUsedProject(admin);
  await awaitSettled([daemon]);
  const idle = await perSecond(daemon, CALLS, seconds);
  const saving = await increase(daemon, ['records_read'], async () => {
    for (let i = 0; i < SAVES; i++) await Promise.all([save(), setTimeout(SAVE_PAUSE_MS)]);
  });
  const costs = { idle, saving: saving / ((SAVES * SAVE_PAUSE_MS) / 1000) };
  const fresh = onMongodb ? await daemon.beside() : await restartWithoutIndex(daemon);
  await awaitReady(fresh);
  const searchSeconds = await firstSearchSeconds(new Client(fresh, admin.id, daemon), path);
  if (fresh === daemon) return daemon.done().then(() => ({ ...costs, searchSeconds }));
  await awaitSettled([daemon, fresh]);
  const both = await Promise.all([daemon, fresh].map((each) => perSecond(each, CALLS, seconds)));
  await fresh.done();
  await daemon.done();
  return { ...costs, searchSeconds, idleOfTwo: Math.max(...both) };
}

const rounded = (value: number) => Number(value.toPrecision(3));

function rowOf(name: string, unit: string, value: number, floor: number, target: number | null) {
  return { name, unit, value: rounded(value), floor: rounded(floor), ratio: rounded(value / floor), target };
}

const few = await measure(FEW_PROJECTS);
const rows = [];
for (const projects of sizes.map(Number)) {
  const many = await measure(projects);
  const own = [
    rowOf('idle-projects', 'calls/s', many.idle, few.idle, TARGET),
    rowOf('idle-projects-saving', 'records/s', many.saving, few.saving, TARGET),
    rowOf('idle-projects-search', 's', many.searchSeconds, few.searchSeconds, null),
  ];
  if (many.idleOfTwo && few.idleOfTwo)
    own.push(rowOf('idle-projects-two', 'calls/s', many.idleOfTwo, few.idleOfTwo, TARGET));
  rows.push(...own.map((row) => ({ ...row, projects })));
  console.table(own.map((row) => ({ ...row, projects, reached: row.target && row.ratio <= row.target })));
}
writeFileSync(join(directory, `idle-${onMongodb ? 'mongodb' : 'embedded'}.json`), JSON.stringify({ rows }, null, 1));
