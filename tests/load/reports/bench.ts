// Reports and round trips on a generated review. tests/load/README.md has the method.
// bench DIRECTORY SCALE ONLY. With EVIDENCED_TEST_STORE=mongodb it measures the rows that need MongoDB, else the others.
import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { skip as lacksMetafor } from '../../analysis/r.js';
import { parseRecords } from '../../http/support/csv.js';
import { Daemon } from '../../http/support/daemon.js';
import { dataOf } from '../../http/support/integrity.js';
import { prepareCorrections, prepareVotes } from './after_change.js';
import { createAnalysis, timeAnalysis, type Model } from './analysis.js';
import { createAnalyses, publishAndChange } from './changes.js';
import { awaitIdle, cpuMs, increase, peakMib, roundTrips, type Work } from './costs.js';
import { crowd } from './crowd.js';
import { importCorrelatedReview } from './fit_again.js';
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

const tripsOf = (review: Review, work: Work) => increase(() => roundTrips(review.admin.daemon), work);
const elapsedMs = (work: Work) => increase(() => performance.now(), work);

let nextRecord = 1_000_000;
const addMore = (review: Review, count: number) => addRecords(review, nextRecord, (nextRecord += count));

async function idleRounds<Sample>(review: Review, measure: () => Promise<Sample>): Promise<Sample[]> {
  const samples = [];
  for (let round = 0; round < ROUNDS; round++) {
    await awaitIdle(review.admin.daemon);
    samples.push(await measure());
  }
  return samples;
}

const dumpFile = (review: Review) => join(dataOf(review.admin.daemon), 'review.evdump');

/** All bypass the cache. */
const reads = {
  dump: (review: Review) => dump(review, dumpFile(review)).then(() => rmSync(dumpFile(review))),
  checks: ({ admin, path }: Review) => admin.get(`${path}/checks?uncached=true`),
  paper: ({ admin, path }: Review) => admin.get(`${path}/exports/paper.zip?uncached=true`),
  manuscript: ({ admin, path }: Review) => admin.get(`${path}/exports/manuscript.json?uncached=true`),
  effects: ({ admin, path, form }: Review) => admin.get(`${path}/forms/${form}/exports/effects.csv?uncached=true`),
};
type Read = keyof typeof reads;

/** The mean, because the first round may pay for a flush that the others profit from. */
async function costOf(review: Review, read: Work): Promise<Cost> {
  const { daemon } = review.admin;
  writeFileSync(`/proc/${daemon.pid}/clear_refs`, '5'); // resets VmHWM
  const samples = await idleRounds(review, () => increase(() => cpuMs(daemon), read));
  return { cpuMs: samples.reduce((sum, sample) => sum + sample) / ROUNDS, peakMib: peakMib(daemon) };
}

/** A plot, the checks and the manuscript, each after a change of its own, beside the three uncached. Needs analyses. */
async function measureAfterChanges(review: Review, clock: () => number, unit: string): Promise<void> {
  const { admin, path } = review;
  const { items } = JSON.parse((await admin.get(`${path}/analyses`)).toString()) as { items: { id: string }[] };
  const reports = [`analyses/${items[0]!.id}/result`, 'checks', 'exports/manuscript.json'];
  const costOfAll = async (query: string, change: Work) => {
    const costs = [];
    for (const name of reports) {
      await change();
      await awaitIdle(admin.daemon);
      costs.push(await increase(clock, () => admin.get(`${path}/${name}${query}`)));
    }
    console.log(`plot, checks, manuscript${query}:`, costs.map(Math.round).join(' '), unit);
    return costs.reduce((sum, cost) => sum + cost);
  };
  const medianOf = async (query: string, change: Work) =>
    median(await idleRounds(review, () => costOfAll(query, change)));
  const changes = [
    ['report-after-vote', 0.2, await prepareVotes(review, 2_000_000, ROUNDS * reports.length)],
    ['report-after-correction', 0.25, await prepareCorrections(review)],
  ] as const;
  const floor = await medianOf('?uncached=true', async () => {});
  writeFileSync(`/proc/${admin.daemon.pid}/clear_refs`, '5');
  await costOfAll('', async () => {}); // fills the cache
  for (const [name, target, change] of changes)
    if (wants(name)) report(name, await medianOf('', change), unit, target, floor);
  report('report-after-memory', peakMib(admin.daemon), 'MiB', null);
}

const wantsAfterChanges = () => wants('report-after-vote') || wants('report-after-correction');

type Costs = Partial<Record<Read | 'changes' | 'paperWithAnalyses', Cost>>;

/** One review serves all rows of its size. What changes it comes last. */
async function costsAt(size: number, wanted: Read[], isLarge: boolean): Promise<Costs> {
  const daemon = await Daemon.start({ 'request-seconds': '600' });
  const review = await generate(daemon, size);
  const costs: Costs = {};
  const effects = parseRecords((await reads.effects(review)).toString());
  assert.equal(effects.length, Math.ceil(USUAL.included * size) * USUAL.effects);
  for (const read of wanted) costs[read] = await costOf(review, () => reads[read](review));
  await createAnalyses(review);
  if (isLarge && wantsAfterChanges()) await measureAfterChanges(review, () => cpuMs(daemon), 'CPU ms');
  if (wants('changes-scale-memory')) {
    const readChanges = await publishAndChange(review);
    daemon.signal('SIGTERM'); // so that the peak memory has nothing of the cache
    await daemon.ended();
    await daemon.restart();
    costs.changes = await costOf(review, readChanges);
    if (!isLarge) costs.paperWithAnalyses = await costOf(review, () => reads.paper(review));
  }
  await daemon.done();
  return costs;
}

async function measureScale(): Promise<void> {
  const scaled = (['dump', 'checks', 'paper', 'manuscript'] as const).filter((read) => wants(`${read}-scale-memory`));
  const compared = wants('changes-scale-memory') ? [...scaled, 'changes' as const] : scaled;
  if (compared.length === 0 && !wantsAfterChanges()) return;
  const floors: Read[] = [];
  if (wants('manuscript') && !scaled.includes('paper')) floors.push('paper');
  const usual = compared.length === 0 ? {} : await costsAt(scale, [...scaled, ...floors], false);
  if (wants('manuscript')) report('manuscript', usual.manuscript!.cpuMs, 'CPU ms', 1, usual.paper!.cpuMs);
  if (wants('changes')) report('changes', usual.changes!.cpuMs, 'CPU ms', 2, usual.paperWithAnalyses!.cpuMs);
  const large = await costsAt(10 * scale, scaled, true);
  for (const read of compared) {
    report(`${read}-scale`, large[read]!.cpuMs, 'CPU ms', 15, usual[read]!.cpuMs);
    report(`${read}-scale-memory`, large[read]!.peakMib, 'MiB', 400);
  }
}

async function measureAnalysis(name: string, model: Model): Promise<void> {
  if (lacksMetafor) return console.log(`skipped: ${name} ${lacksMetafor}`);
  const daemon = await Daemon.start();
  const review = await generate(daemon, (scale * ANALYSED_STUDIES) / USUAL.included);
  await awaitIdle(daemon);
  const { ours, metafor } = await timeAnalysis(review, model);
  report(name, median(ours), 'ms', 1, median(metafor));
  await daemon.done();
}

/** The whole result, with leave-one-out. */
async function correlatedCostAt(size: number): Promise<number> {
  const daemon = await Daemon.start({ 'request-seconds': '600' });
  const review = await generate(daemon, size);
  const { analysis, result } = await createAnalysis(review, 'correlated');
  assert.equal(result.rows.length, 2 * Math.ceil(USUAL.included * size));
  const { cpuMs: cost } = await costOf(review, () => review.admin.get(`${analysis}/result?uncached=true`));
  await daemon.done();
  return cost;
}

async function measureCorrelatedScale(): Promise<void> {
  const usual = await correlatedCostAt(scale);
  report('correlated-scale', await correlatedCostAt(10 * scale), 'CPU ms', 12, usual);
}

async function measureFitAgain(): Promise<void> {
  const firsts = [];
  const agains = [];
  for (let round = 0; round < ROUNDS; round++) {
    const daemon = await Daemon.start({ 'request-seconds': '600' });
    const review = await importCorrelatedReview(daemon);
    await awaitIdle(daemon);
    firsts.push(await elapsedMs(review.readOverview));
    await review.addUnrelatedRecord();
    await awaitIdle(daemon);
    agains.push(await elapsedMs(review.readOverview));
    await review.assertAllPooled();
    await daemon.done();
  }
  report('fit-again', median(agains), 'ms', 0.1, median(firsts));
}

async function measureCounts(): Promise<void> {
  const daemon = await Daemon.start();
  const review = await generate(daemon, scale);
  const { admin, path, form } = review;
  const counts = { formId: form, rows: { questionId: 'outcome' }, columns: { publicationYear: true }, display: 'map' };
  const { id } = await admin.post(`${path}/syntheses`, { definition: { name: 'Outcomes by year', counts } });
  const read = () => admin.get(`${path}/syntheses/${id}/result?uncached=true`);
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
  if (wants('analysis')) await measureAnalysis('analysis', 'reml');
  if (wants('correlated-analysis')) await measureAnalysis('correlated-analysis', 'correlated');
  if (wants('correlated-scale')) await measureCorrelatedScale();
  if (wants('fit-again')) await measureFitAgain();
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
  const cachedMs = () => elapsedMs(() => review.admin.get(`${review.path}/checks`));
  while (!(await fetch(`${second.admin}/readyz`)).ok) await setTimeout(100);
  await reads.effects(review); // seals the earlier bursts of commands, after which results are cached
  await cachedMs();
  const samples = await idleRounds(review, async () => ({
    first: await elapsedMs(() => reads.checks(review)),
    again: await cachedMs(),
  }));
  report(
    'report-again',
    median(samples.map(({ again }) => again)),
    'ms',
    0.1,
    median(samples.map(({ first }) => first)),
  );
  await second.done();
}

async function generateOnMongodb(size: number): Promise<Review> {
  const source = await Daemon.start({ store: 'embedded' }); // several times as fast as voting on MongoDB
  const generated = await generate(source, size);
  await dump(generated, dumpFile(generated));
  const review = await load(await Daemon.start({ 'request-seconds': '600' }), generated, dumpFile(generated));
  await source.done();
  return review;
}

async function measureTrips(): Promise<void> {
  const review = await generateOnMongodb(scale);
  const { daemon } = review.admin;
  await reads.effects(review); // seals the cut
  for (const [read, target] of [
    ['checks', 150],
    ['paper', 300],
  ] as const) {
    if (!wants(`trips-${read}`)) continue;
    const samples = await idleRounds(review, () => tripsOf(review, () => reads[read](review)));
    reportTrips(`trips-${read}`, samples, target);
  }
  if (wants('trips-idle')) report('trips-idle', (await tripsOf(review, () => setTimeout(4000))) / 4, '1/s', null);
  if (wants('trips-next') || wants('trips-vote')) await measureScreening(review);
  if (wants('trips-save')) await measureSaves(review);
  if (wants('report-again')) await measureReportAgain(review);
  await daemon.done();
}

async function measureMongodb(): Promise<void> {
  const trips = ['idle', 'save', 'vote', 'next', 'checks', 'paper'].map((name) => `trips-${name}`);
  if ([...trips, 'report-again'].some(wants)) await measureTrips();
  if (!wantsAfterChanges()) return;
  const review = await generateOnMongodb(10 * scale);
  await createAnalyses(review);
  await measureAfterChanges(review, () => performance.now(), 'ms'); // the server's work counts too
  await review.admin.daemon.done();
}

const onMongodb = process.env['EVIDENCED_TEST_STORE'] === 'mongodb';
await (onMongodb ? measureMongodb() : measureEmbedded());
console.table(
  rows.map((row) => ({ ...row, reached: row.target === null ? null : (row.ratio ?? row.value) <= row.target })),
);
writeFileSync(join(directory, onMongodb ? 'trips.json' : 'reports.json'), JSON.stringify({ rows }, null, 1));
