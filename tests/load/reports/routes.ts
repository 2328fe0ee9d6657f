// The daemon's CPU time for every GET route and the common commands, after a vote. tests/load/README.md has the method.
// routes FILE SCALES ONLY
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { Daemon } from '../../http/support/daemon.js';
import { prepareVotes } from './after_change.js';
import { awaitIdle, cpuMs, increase, roundTrips, type Work } from './costs.js';
import { loadFullReview, type FullReview } from './full_review.js';
import { commands } from './routes/commands.js';
import { download } from './routes/download.js';
import { limitOfRow, operations, type Operation } from './routes/operations.js';
import { readsOf, type Read } from './routes/reads.js';
import { addTransient } from './routes/transient.js';

type Cost = { cpuMs: number; trips: number | undefined; requests: number };
type Row = { name: string; limitMs: number; usual: Cost; large?: Cost };
/** Returns the work to measure, which gives the number of its requests if it sends several. */
type Prepare = () => Work | Promise<Work>;

const MOST_GROWTH = 15;
/** Growth is measured from at least this, because jobs that follow the vote add about a millisecond to any call. */
const NOISE_FLOOR_MS = 2;
const SAMPLES = 3;
/** Training and compaction go on for seconds after a vote or a load, and no request waits for them. */
const BACKGROUND_THREADS = /^(ranker|rocksdb:)/;
const QUIET_MS = 20;
const VOTES_AT_A_TIME = 100;

const [file = '', scalesText = '1 10', only = ''] = process.argv.slice(2);
const [usualScale, largeScale] = scalesText.split(' ').map(Number);
const onMongodb = process.env['EVIDENCED_TEST_STORE'] === 'mongodb';
const rows = new Map<string, Row>();
const unmeasured = new Map<string, string>();

const isWanted = ({ id }: Operation) => only.split(',').some((prefix) => `routes-${id}`.startsWith(prefix));
const growthOf = (usual: Cost, large: Cost) => large.cpuMs / Math.max(usual.cpuMs, NOISE_FLOOR_MS);
const median = (costs: Cost[], by: (cost: Cost) => number) =>
  costs.toSorted((a, b) => by(a) - by(b))[costs.length >> 1]!;
const isSlow = ({ usual, limitMs }: Row) => usual.cpuMs > limitMs;
const grows = ({ usual, large }: Row) => large !== undefined && growthOf(usual, large) > MOST_GROWTH;

class Meter {
  #voteCount = 0;
  #vote: Work | undefined;

  constructor(
    private readonly review: FullReview,
    private readonly isLarge: boolean,
  ) {}

  async #castVote(): Promise<void> {
    if (this.#voteCount % VOTES_AT_A_TIME === 0)
      this.#vote = await prepareVotes(this.review, 2_000_000 + this.#voteCount, VOTES_AT_A_TIME);
    this.#voteCount++;
    await this.#vote!();
  }

  async #sample(prepare: Prepare): Promise<Cost> {
    const { daemon } = this.review.admin;
    const work = await prepare();
    await this.#castVote();
    await awaitIdle(daemon, QUIET_MS, BACKGROUND_THREADS);
    const tripsBefore = onMongodb ? await roundTrips(daemon) : undefined;
    let result: unknown;
    const clock = () => cpuMs(daemon, BACKGROUND_THREADS);
    const spentMs = await increase(clock, async () => (result = await work()));
    const trips = tripsBefore === undefined ? undefined : (await roundTrips(daemon)) - tripsBefore;
    return { cpuMs: spentMs, trips, requests: typeof result === 'number' ? result : 1 };
  }

  /** Every call gets as many samples, at both sizes. Their median counts, so one lucky or disturbed sample does not. */
  async measure(name: string, operation: Operation, prepare: Prepare): Promise<void> {
    const costs: Cost[] = [];
    while (costs.length < SAMPLES) costs.push(await this.#sample(prepare));
    const trips = onMongodb ? median(costs, (cost) => cost.trips!).trips : undefined;
    const cost = { ...median(costs, ({ cpuMs }) => cpuMs), trips };
    const limitMs = limitOfRow(name, operation);
    rows.set(name, this.isLarge ? { ...rows.get(name)!, large: cost } : { name, limitMs, usual: cost });
    console.log(`${name}: ${cost.cpuMs.toFixed(1)} ms`);
  }
}

/** Where the route gave a 200 at the usual size, as an index into its tries. */
const accepted = new Map<string, number>();

/** Also fills the caches. */
async function findAccepted({ name, tries }: Read): Promise<void> {
  let firstRefusal = 'its path has a parameter without an id in routes/reads.ts';
  for (const [at, [reader, url]] of tries.entries()) {
    const { refusal } = await download(reader, url);
    if (refusal === undefined) return void accepted.set(name, at);
    if (at === 0) firstRefusal = refusal;
  }
  unmeasured.set(name, firstRefusal);
}

async function measureAt(scale: number, isLarge: boolean): Promise<void> {
  const daemon = await Daemon.start({ 'request-seconds': '600', 'sign-in-url': 'https://reviews.test' });
  const review = await loadFullReview(daemon, scale);
  const transient = await addTransient(review);
  await awaitIdle(daemon, 400, BACKGROUND_THREADS);
  console.log(`scale ${scale} is loaded after ${Math.round(process.uptime())} s`);
  const meter = new Meter(review, isLarge);
  for (const operation of operations.filter((each) => each.method === 'get' && isWanted(each)))
    for (const read of await readsOf(operation, review, transient)) {
      if (!isLarge) await findAccepted(read);
      if (!accepted.has(read.name)) continue;
      await meter.measure(read.name, operation, () => async () => {
        const { refusal, requests } = await download(...read.tries[accepted.get(read.name)!]!);
        assert.equal(refusal, undefined, `${read.name}: ${refusal}`);
        return requests;
      });
    }
  for (const [id, prepare] of Object.entries(commands)) {
    const operation = operations.find((each) => each.id === id)!;
    if (!isWanted(operation)) continue;
    if (!isLarge) await (await prepare(review))(); // a cold sample at the usual size would hide growth
    await meter.measure(id, operation, () => prepare(review));
  }
  await daemon.done();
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

await measureAt(usualScale!, false);
if (largeScale !== undefined) await measureAt(largeScale, true);
const lines = [...rows.values()].map(lineOf).sort((a, b) => b.usualMs - a.usualMs);
const misses = lines.filter(({ reached }) => !reached);
console.table(lines);
for (const [name, reason] of unmeasured) console.log(`not measured: ${name}: ${reason}`);
console.log(
  `routes: ${misses.length} of ${lines.length} calls miss a limit, and ${unmeasured.size} were not measured, after ${Math.round(process.uptime())} s`,
);
if (misses.length > 0) console.table(misses);
writeFileSync(file, JSON.stringify({ rows: lines, unmeasured: Object.fromEntries(unmeasured) }, null, 1));
