// Reports and round trips on a generated review. tests/load/README.md has the method.
// bench DIRECTORY SCALE ONLY. With EVIDENCED_TEST_STORE=mongodb it measures the rows that need MongoDB, else the others.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { skip as lacksMetafor } from '../../analysis/r.js';
import { parseRecords } from '../../http/support/csv.js';
import { Daemon } from '../../http/support/daemon.js';
import { dataOf } from '../../http/support/integrity.js';
import { timeAnalysis } from './analysis.js';
import { publishAndChange } from './changes.js';
import { crowd } from './crowd.js';
import { timeProjectImport } from './project_import.js';
import { addRecords, answersOf, dump, generate, load, screen, sessionPath, USUAL, type Review } from './review.js';

type Row = {
  name: string;
  value: number;
  unit: string;
  floor: number | null;
  ratio: number | null;
  target: number | null;
};
type Work = () => Promise<unknown>;
type Cost = { cpuMs: number; peakMib: number };

const ROUNDS = 3;
const ANALYSED_STUDIES = 100;
const COMMANDS = 21;
const [directory = '', scaleText = '1', only = ''] = process.argv.slice(2);
const scale = Number(scaleText);
const rows: Row[] = [];
const wants = (name: string) => only.split(',').some((prefix) => name.startsWith(prefix));
const median = (values: number[]) => [...values].sort((a, b) => a - b)[values.length >> 1]!;
const rounded = (value: number) => Number(value.toPrecision(3));

/** The target is an upper bound of the ratio, or of the value where there is no floor. */
function report(name: string, value: number, unit: string, target: number | null, floor?: number): void {
  const compared =
    floor === undefined ? { floor: null, ratio: null } : { floor: rounded(floor), ratio: rounded(value / floor) };
  if (wants(name)) rows.push({ name, value: rounded(value), unit, ...compared, target });
}

function cpuMs({ pid }: Daemon): number {
  const threadNs = (thread: string) => parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8'));
  return readdirSync(`/proc/${pid}/task`).reduce((sum, thread) => sum + threadNs(thread), 0) / 1e6;
}

const peakMib = ({ pid }: Daemon) =>
  Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1]) / 1024;

async function roundTrips(daemon: Daemon): Promise<number> {
  const metrics = await (await fetch(`${daemon.admin}/metrics`)).text();
  return Number(/^evidenced_store_messages_total (.+)$/m.exec(metrics)![1]);
}

async function increase(counter: () => number | Promise<number>, work: Work): Promise<number> {
  const before = await counter();
  await work();
  return (await counter()) - before;
}

const tripsOf = (review: Review, work: Work) => increase(() => roundTrips(review.admin.daemon), work);
const elapsedMs = (work: Work) => increase(() => performance.now(), work);

/** Waits until indexing and compaction take less than 5 % of a core. */
async function awaitIdle(daemon: Daemon): Promise<void> {
  while (
    (await increase(
      () => cpuMs(daemon),
      () => setTimeout(400),
    )) > 20
  );
}

let nextRecord = 1_000_000;
const addMore = (review: Review, count: number) => addRecords(review, nextRecord, (nextRecord += count));

/** Before each round, a new record invalidates every cached result. */
async function uncached<Sample>(review: Review, measure: () => Promise<Sample>): Promise<Sample[]> {
  const samples = [];
  for (let round = 0; round < ROUNDS; round++) {
    await addMore(review, 1);
    await awaitIdle(review.admin.daemon);
    samples.push(await measure());
  }
  return samples;
}

const dumpFile = (review: Review) => join(dataOf(review.admin.daemon), 'review.evdump');

const reads = {
  dump: (review: Review) => dump(review, dumpFile(review)).then(() => rmSync(dumpFile(review))),
  checks: ({ admin, path }: Review) => admin.get(`${path}/checks`),
  paper: ({ admin, path }: Review) => admin.get(`${path}/exports/paper.zip`),
  manuscript: ({ admin, path }: Review) => admin.get(`${path}/exports/manuscript.json`),
  effects: ({ admin, path, form }: Review) => admin.get(`${path}/forms/${form}/exports/effects.csv`),
};
type Read = keyof typeof reads;

/** The mean, because the first round may pay for a flush that the others profit from. */
async function costOf(review: Review, read: Work): Promise<Cost> {
  const { daemon } = review.admin;
  writeFileSync(`/proc/${daemon.pid}/clear_refs`, '5'); // resets VmHWM
  const samples = await uncached(review, () => increase(() => cpuMs(daemon), read));
  return { cpuMs: samples.reduce((sum, sample) => sum + sample) / ROUNDS, peakMib: peakMib(daemon) };
}

async function costsAt(size: number, wanted: Read[]): Promise<Map<Read, Cost>> {
  const daemon = await Daemon.start();
  const review = await generate(daemon, size);
  const costs = new Map<Read, Cost>();
  for (const read of wanted) costs.set(read, await costOf(review, () => reads[read](review)));
  const effects = parseRecords((await reads.effects(review)).toString());
  assert.equal(effects.length, Math.ceil(USUAL.included * size) * USUAL.effects);
  await daemon.done();
  return costs;
}

async function measureScale(): Promise<void> {
  const scaled = (['dump', 'checks', 'paper', 'manuscript'] as const).filter((read) => wants(`${read}-scale-memory`));
  if (scaled.length === 0) return;
  const floors: Read[] = [];
  if (wants('paper')) floors.push('effects');
  if (wants('manuscript') && !scaled.includes('paper')) floors.push('paper');
  const usual = await costsAt(scale, [...scaled, ...floors]);
  if (wants('manuscript')) report('manuscript', usual.get('manuscript')!.cpuMs, 'CPU ms', 1, usual.get('paper')!.cpuMs);
  if (wants('paper')) report('paper', usual.get('paper')!.cpuMs, 'CPU ms', 3, usual.get('effects')!.cpuMs);
  for (const [read, large] of await costsAt(10 * scale, scaled)) {
    report(`${read}-scale`, large.cpuMs, 'CPU ms', 12, usual.get(read)!.cpuMs);
    report(`${read}-scale-memory`, large.peakMib, 'MiB', 400);
  }
}

async function changesAt(size: number): Promise<{ changes: Cost; paper: Cost }> {
  const daemon = await Daemon.start();
  const review = await generate(daemon, size);
  const changes = await costOf(review, await publishAndChange(review));
  const paper = await costOf(review, () => reads.paper(review));
  await daemon.done();
  return { changes, paper };
}

async function measureChanges(): Promise<void> {
  const usual = await changesAt(scale);
  report('changes', usual.changes.cpuMs, 'CPU ms', 2, usual.paper.cpuMs);
  const { changes: large } = await changesAt(10 * scale);
  report('changes-scale', large.cpuMs, 'CPU ms', 12, usual.changes.cpuMs);
  report('changes-scale-memory', large.peakMib, 'MiB', 400);
}

async function measureAnalysis(): Promise<void> {
  if (lacksMetafor) return console.log(`skipped: analysis ${lacksMetafor}`);
  const daemon = await Daemon.start();
  const review = await generate(daemon, (scale * ANALYSED_STUDIES) / USUAL.included);
  await awaitIdle(daemon);
  const { ours, metafor } = await timeAnalysis(review);
  report('analysis', median(ours), 'ms', 1, median(metafor));
  await daemon.done();
}

async function measureCounts(): Promise<void> {
  const daemon = await Daemon.start();
  const review = await generate(daemon, scale);
  const { admin, path, form } = review;
  const counts = { formId: form, rows: { questionId: 'outcome' }, columns: { publicationYear: true }, display: 'map' };
  const { id } = await admin.post(`${path}/syntheses`, { definition: { name: 'Outcomes by year', counts } });
  const read = () => admin.get(`${path}/syntheses/${id}/result`);
  assert.equal(JSON.parse((await read()).toString()).counts.studyCount, Math.ceil(USUAL.included * scale));
  const effects = await costOf(review, () => reads.effects(review));
  report('counts', (await costOf(review, read)).cpuMs, 'CPU ms', 1, effects.cpuMs);
  await daemon.done();
}

async function measureProjectImport(): Promise<void> {
  const daemon = await Daemon.start();
  const small = [];
  const large = [];
  await timeProjectImport(daemon, 20, 10); // warms the daemon up
  for (let round = 0; round < ROUNDS; round++) {
    await awaitIdle(daemon);
    small.push(await timeProjectImport(daemon, 20, 10));
    await awaitIdle(daemon);
    large.push(await timeProjectImport(daemon, 200, 100));
  }
  report('project-import', median(large), 'ms', 12, median(small));
  await daemon.done();
}

async function measureCrowd(): Promise<void> {
  const daemon = await Daemon.start({ 'request-seconds': '600' }); // so that no download is cut off
  const savesMs = await crowd(await generate(daemon, 10 * scale), 10 * scale * USUAL.included);
  report('crowd-memory', peakMib(daemon), 'MiB', 2048);
  report('crowd-slowest-save', Math.max(...savesMs), 'ms', null);
  await daemon.done();
}

async function measureEmbedded(): Promise<void> {
  if (wants('crowd-memory')) await measureCrowd();
  if (wants('project-import')) await measureProjectImport();
  await measureScale();
  if (wants('changes-scale-memory')) await measureChanges();
  if (wants('analysis')) await measureAnalysis();
  if (wants('counts')) await measureCounts();
}

/** The lowest count, because the daemon's counter includes the jobs that ran meanwhile. */
function reportTrips(name: string, counts: number[], target: number): void {
  console.log(name, counts.join(' '));
  report(name, Math.min(...counts), 'round trips', target);
}

async function measureScreening(review: Review): Promise<void> {
  const [reviewer] = review.reviewers;
  const stage = `${review.path}/stages/${review.stages.abstracts}`;
  const nexts = [];
  const votes = [];
  let study = '';
  const next = async () => (study = (await reviewer.post<{ study: string }>(`${stage}/next`, {})).study);
  const vote = () => reviewer.post(`${stage}/studies/${study}/decision`, { profileVersion: 1, decision: 'include' });
  await addMore(review, 4 * COMMANDS);
  await next(); // starts the job that fills the pool's index
  await vote();
  await awaitIdle(review.admin.daemon);
  for (let i = 0; i < COMMANDS; i++) {
    nexts.push(await tripsOf(review, next));
    votes.push(await tripsOf(review, vote));
  }
  reportTrips('trips-next', nexts, 7);
  reportTrips('trips-vote', votes, 5);
}

/** Ten changed answers of 400, on a study that the other reviewer has completed. */
async function measureSaves(review: Review): Promise<void> {
  type Receipt = { versionId: string; answers: { question: string; path: object[]; revision: string }[] };
  const [reviewer, other] = review.reviewers;
  const [study = ''] = await addMore(review, 1);
  const session = sessionPath(review, study);
  const bases = { stage: review.stages.extraction, formVersion: 1, baseVersion: null, draft: null };
  await screen(review, review.stages.abstracts, study, { decision: 'include' });
  await screen(review, review.stages.fullTexts, study, { decision: 'include' });
  await other.post(`${session}/complete`, { ...bases, answers: answersOf(0) });
  let receipt: Receipt;
  const save = async (changes: object) =>
    (receipt = await reviewer.post<Receipt>(`${session}/save`, { ...bases, ...changes }));
  const change = (value: number) => {
    const changed = receipt.answers.filter(({ question }) => question === 'events').slice(0, 10);
    const answers = changed.map(({ question, path, revision }) => ({ question, path, value, baseRevision: revision }));
    return save({ baseVersion: receipt.versionId, answers });
  };
  await save({ answers: answersOf(0) });
  const saves = [];
  for (let i = 0; i < COMMANDS; i++) saves.push(await tripsOf(review, () => change(i)));
  reportTrips('trips-save', saves, 3);
}

async function measureReportAgain(review: Review): Promise<void> {
  const second = await review.admin.daemon.beside();
  const checksMs = () => elapsedMs(() => reads.checks(review));
  while (!(await fetch(`${second.admin}/readyz`)).ok) await setTimeout(100);
  await reads.effects(review); // seals the earlier bursts of commands, after which results are cached
  const samples = await uncached(review, async () => ({ first: await checksMs(), again: await checksMs() }));
  report(
    'report-again',
    median(samples.map(({ again }) => again)),
    'ms',
    0.1,
    median(samples.map(({ first }) => first)),
  );
  await second.done();
}

async function measureMongodb(): Promise<void> {
  const source = await Daemon.start({ store: 'embedded' }); // several times as fast as voting on MongoDB
  const generated = await generate(source, scale);
  await dump(generated, dumpFile(generated));
  const daemon = await Daemon.start();
  const review = await load(daemon, generated, dumpFile(generated));
  await source.done();
  for (const [read, target] of [
    ['checks', 150],
    ['paper', 300],
  ] as const) {
    if (!wants(`trips-${read}`)) continue;
    const samples = await uncached(review, () => tripsOf(review, () => reads[read](review)));
    reportTrips(`trips-${read}`, samples, target);
  }
  if (wants('trips-idle')) report('trips-idle', (await tripsOf(review, () => setTimeout(4000))) / 4, '1/s', null);
  if (wants('trips-next') || wants('trips-vote')) await measureScreening(review);
  if (wants('trips-save')) await measureSaves(review);
  if (wants('report-again')) await measureReportAgain(review);
  await daemon.done();
}

const onMongodb = process.env['EVIDENCED_TEST_STORE'] === 'mongodb';
await (onMongodb ? measureMongodb() : measureEmbedded());
console.table(
  rows.map((row) => ({ ...row, reached: row.target === null ? null : (row.ratio ?? row.value) <= row.target })),
);
writeFileSync(join(directory, onMongodb ? 'trips.json' : 'reports.json'), JSON.stringify({ rows }, null, 1));
