// The daemon's CPU time for every GET route and the common commands, after a vote. tests/load/README.md has the method.
// routes FILE SCALES ONLY
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { Daemon } from '../../http/support/daemon.js';
import { prepareFullTextVote } from './after_change.js';
import { awaitIdle, cpuMs, increase, roundTrips, type Work } from './costs.js';
import { loadFullReview, type FullReview } from './full_review.js';
import { commands } from './routes/commands.js';
import { download } from './routes/download.js';
import { limitOfRow, operations, type Operation } from './routes/operations.js';
import { readsOf, type Read } from './routes/reads.js';
import { addTransient, type Transient } from './routes/transient.js';

type Cost = { cpuMs: number; trips: number | undefined; requests: number };
type Row = { name: string; limitMs: number; usual: Cost; large?: Cost };
/** One daemon with the review at one size. */
type Site = { review: FullReview; transient: Transient; vote: Work };
/** Returns the work to measure, which gives the number of its requests if it sends several. */
type Prepare = (site: Site) => Work | Promise<Work>;

const MOST_GROWTH = 15;
/** Growth is measured from at least this, because jobs that follow the vote add about a millisecond to any call. */
const NOISE_FLOOR_MS = 2;
/** A short call is easily disturbed, so it gets more samples. Their number is odd, and is chosen before the first. */
const SAMPLES = { few: 3, many: 5, longMs: 1500 };
/** Training and compaction go on for seconds after a vote or a load, and no request waits for them. */
const BACKGROUND_THREADS = /^(ranker|rocksdb:)/;
const QUIET_MS = 20;

const [file = '', scalesText = '1 10', only = ''] = process.argv.slice(2);
const onMongodb = process.env['EVIDENCED_TEST_STORE'] === 'mongodb';
/** The usual size, and then the large one if it is wanted. */
const sites: Site[] = [];
const rows: Row[] = [];
const unmeasured = new Map<string, string>();

const isWanted = ({ id }: Operation) => only.split(',').some((prefix) => `routes-${id}`.startsWith(prefix));
const growthOf = (usual: Cost, large: Cost) => large.cpuMs / Math.max(usual.cpuMs, NOISE_FLOOR_MS);
const median = (costs: Cost[], by: (cost: Cost) => number) =>
  costs.toSorted((a, b) => by(a) - by(b))[costs.length >> 1]!;
const isSlow = ({ usual, limitMs }: Row) => usual.cpuMs > limitMs;
const grows = ({ usual, large }: Row) => large !== undefined && growthOf(usual, large) > MOST_GROWTH;

async function openSite(scale: number): Promise<Site> {
  const daemon = await Daemon.start({ 'request-seconds': '600', 'sign-in-url': 'https://reviews.test' });
  const review = await loadFullReview(daemon, scale);
  const site = { review, transient: await addTransient(review), vote: await prepareFullTextVote(review) };
  await review.admin.get(`${review.path}/overview?complete=true`); // as in a review that is in use
  await awaitIdle(daemon, 2000);
  console.log(`scale ${scale} is loaded after ${Math.round(process.uptime())} s`);
  return site;
}

async function sample({ review, vote }: Site, work: Work): Promise<Cost> {
  const { daemon } = review.admin;
  await vote();
  await awaitIdle(daemon, QUIET_MS, BACKGROUND_THREADS);
  const tripsBefore = onMongodb ? await roundTrips(daemon) : undefined;
  let result: unknown;
  const clock = () => cpuMs(daemon, BACKGROUND_THREADS);
  const spentMs = await increase(clock, async () => (result = await work()));
  const trips = tripsBefore === undefined ? undefined : (await roundTrips(daemon)) - tripsBefore;
  return { cpuMs: spentMs, trips, requests: typeof result === 'number' ? result : 1 };
}

function middleOf(costs: Cost[]): Cost {
  const trips = onMongodb ? median(costs, (cost) => cost.trips!).trips : undefined;
  return { ...median(costs, ({ cpuMs }) => cpuMs), trips };
}

/** The sizes take turns, so that a slow minute of the machine falls on both. The first call only fills the caches. */
async function measure(name: string, operation: Operation, prepare: Prepare): Promise<void> {
  const costs = sites.map((): Cost[] => []);
  let longestMs = 0;
  for (const site of sites)
    longestMs = Math.max(longestMs, await increase(() => performance.now(), await prepare(site)));
  for (let round = 0; round < (longestMs > SAMPLES.longMs ? SAMPLES.few : SAMPLES.many); round++)
    for (const [at, site] of sites.entries()) costs[at]!.push(await sample(site, await prepare(site)));
  const [usual, large] = costs.map(middleOf);
  rows.push({ name, limitMs: limitOfRow(name, operation), usual: usual!, large });
  console.log(`${name}: ${costs.map((own) => own.map(({ cpuMs }) => cpuMs.toFixed(1)).join(' ')).join('; ')} ms`);
}

/** The first of the route's tries that gives a 200, or -1. */
async function findAccepted({ name, tries }: Read): Promise<number> {
  let firstRefusal = 'its path has a parameter without an id in routes/reads.ts';
  for (const [at, [reader, url]] of tries.entries()) {
    const { refusal } = await download(reader, url);
    if (refusal === undefined) return at;
    if (at === 0) firstRefusal = refusal;
  }
  unmeasured.set(name, firstRefusal);
  return -1;
}

async function measureReads(operation: Operation): Promise<void> {
  const reads = new Map<Site, Read[]>();
  for (const site of sites) reads.set(site, await readsOf(operation, site.review, site.transient));
  for (const [at, read] of reads.get(sites[0]!)!.entries()) {
    const accepted = await findAccepted(read);
    if (accepted < 0) continue;
    await measure(read.name, operation, (site) => async () => {
      const { refusal, requests } = await download(...reads.get(site)![at]!.tries[accepted]!);
      assert.equal(refusal, undefined, `${read.name}: ${refusal}`);
      return requests;
    });
  }
}

function lineOf(row: Row) {
  const { name, limitMs, usual, large } = row;
  const rounded = (value: number) => Number(value.toPrecision(3));
  return {
    name,
    limitMs,
    usualMs: rounded(usual.cpuMs),
    ...(large && { largeMs: rounded(large.cpuMs), growth: rounded(growthOf(usual, large)) }),
    ...(onMongodb && { usualTrips: usual.trips, ...(large && { largeTrips: large.trips }) }),
    requests: (large ?? usual).requests,
    reached: !isSlow(row) && !grows(row),
  };
}

for (const scale of scalesText.split(' ')) sites.push(await openSite(Number(scale)));
for (const operation of operations.filter((each) => each.method === 'get' && isWanted(each)))
  await measureReads(operation);
for (const [id, prepare] of Object.entries(commands)) {
  const operation = operations.find((each) => each.id === id)!;
  if (isWanted(operation)) await measure(id, operation, ({ review }) => prepare(review));
}
for (const { review } of sites) await review.admin.daemon.done();
const lines = rows.map(lineOf).sort((a, b) => b.usualMs - a.usualMs);
const misses = lines.filter(({ reached }) => !reached);
console.table(lines);
for (const [name, reason] of unmeasured) console.log(`not measured: ${name}: ${reason}`);
console.log(
  `routes: ${misses.length} of ${lines.length} calls miss a limit, and ${unmeasured.size} were not measured, after ${Math.round(process.uptime())} s`,
);
if (misses.length > 0) console.table(misses);
writeFileSync(file, JSON.stringify({ rows: lines, unmeasured: Object.fromEntries(unmeasured) }, null, 1));
