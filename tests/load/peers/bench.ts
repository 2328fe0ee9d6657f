// Compares evidenced with its peers and writes DIRECTORY/peers.json. `make bench-peers` runs it in this folder.
// bench DIRECTORY BUILD RELEASED SECONDS ROUNDS ONLY QUESTIONS: BUILD has the programs, and RELEASED has VERSION/evidenced.
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { SEEDED_STUDIES, startMongoDB, type MongoDB } from './mongodb.js';
import { startPostgres, withDatabase } from './postgres.js';
import { numberIn, run } from './programs.js';
import type { Peer } from './server.js';
import { startService, type Load, type Service } from './service.js';

/** Commands per second, or NaN if the side is unavailable. The CPU times are per command, and known on MongoDB. */
interface Round {
  rate: number;
  serviceCpuMs?: number;
  mongodCpuMs?: number;
}

/** One way to do the work. */
type Side = () => Promise<Round>;

const [directory = '', build = '', released = '', seconds = '', rounds = '', only = '', questions = ''] =
  process.argv.slice(2);
const WARM_UP_SECONDS = '5';
const WITH_MONGODB = ['../../support/with-mongodb', build];

/** Runs a job of the C benchmark, and returns its rows' values by name. Empty if it was skipped. */
async function runJob(
  job: string,
  row: string,
  daemon: string,
  wrapper: string[],
  uri = '',
): Promise<Map<string, number>> {
  const out = join(directory, 'round.json');
  const options = Object.entries({ daemon, directory, out, seconds, rounds: 1, questions, only: row });
  const output = await run(
    [...wrapper, join(build, 'tests/load/bench'), job, ...options.map(([name, value]) => `--${name}=${value}`)],
    { MONGODB_URI: uri, TMPDIR: directory }, // a MongoDB's data is then on the same disk as the others'
  );
  if (output.startsWith('skipped:')) return new Map();
  const { rows } = JSON.parse(readFileSync(out, 'utf8')) as { rows: { name: string; value: number }[] };
  rmSync(out);
  return new Map(rows.map(({ name, value }) => [name, value]));
}

/** A row of `make bench`, on a new store. */
const evidenced =
  (row: string, daemon = join(build, 'evidenced'), wrapper: string[] = []): Side =>
  async () => ({ rate: existsSync(daemon) ? ((await runJob('measure', row, daemon, wrapper)).get(row) ?? NaN) : NaN });

let sharedMongoDB: Promise<MongoDB | undefined> | undefined;

/** A side on the one server that evidenced and its peers share. It leaves no database behind. */
const onSharedMongoDB =
  (measure: (server: MongoDB) => Promise<Round>): Side =>
  async () => {
    const server = await (sharedMongoDB ??= startMongoDB(WITH_MONGODB, directory));
    if (server === undefined) return { rate: NaN };
    const round = await measure(server);
    await server.dropDatabases();
    return round;
  };

const evidencedOnMongoDB = (row: string): Side =>
  onSharedMongoDB(async ({ uri }) => {
    const rows = await runJob('peer-saves', row, join(build, 'evidenced'), [], uri);
    return { rate: rows.get(row)!, serviceCpuMs: rows.get(`${row}-cpu`), mongodCpuMs: rows.get(`${row}-mongod-cpu`) };
  });

const MANY_STUDIES: Load = { clients: 10, studies: SEEDED_STUDIES, reviewers: 2 };
const ONE_STUDY: Load = { clients: 50, studies: 1, reviewers: 50 };

/** These run until the end, so that V8 compiles each only once. */
const warmServices = new Map<string, Service>();

const nodeOnMongoDB = (peer: Peer, processes: number, load: Load): Side =>
  onSharedMongoDB(async (server) => {
    const key = `${peer} ${processes}`;
    const isWarm = warmServices.has(key);
    const service = warmServices.get(key) ?? (await startService(peer, processes, { MONGODB_URI: server.uri }));
    warmServices.set(key, service);
    const sample = async () => ({
      serviceUs: await service.cpuUsWhenIdle(),
      mongodUs: await server.cpuUs(),
      saves: await server.countSaves(),
    });
    await server.seed();
    await service.load(load, isWarm ? '1' : WARM_UP_SECONDS);
    const before = await sample();
    const { rate, acknowledged } = await service.load(load, seconds);
    const after = await sample();
    const saves = after.saves - before.saves;
    if (saves < acknowledged) throw new Error(`${peer} acknowledged ${acknowledged} Saves, and stored ${saves}`);
    await server.check();
    return {
      rate,
      serviceCpuMs: (after.serviceUs - before.serviceUs) / 1000 / saves,
      mongodCpuMs: (after.mongodUs - before.mongodUs) / 1000 / saves,
    };
  });

const nodeOnPostgres =
  (processes: number): Side =>
  () =>
    withDatabase(async () => {
      const load: Load = { clients: 10, studies: 1000, reviewers: 2 };
      const service = await startService('postgres', processes);
      await service.load(load, WARM_UP_SECONDS);
      const { rate } = await service.load(load, seconds);
      await service.stop();
      return { rate };
    });

const postgresAlone =
  (lock: boolean): Side =>
  () =>
    withDatabase(async () => {
      const answers = JSON.stringify(Array.from({ length: 10 }, () => ({ value: randomBytes(8).toString('hex') })));
      const load = (duration: string): Promise<string> =>
        run([
          'pgbench',
          '-n',
          '-M',
          'prepared',
          '-c10',
          '-j2',
          `-T${duration}`,
          '--max-tries=20',
          '-f',
          'one-study.pgbench',
          '-D',
          `answers=${answers}`,
          '-D',
          `lock=${lock}`,
        ]);
      await load(WARM_UP_SECONDS);
      return { rate: numberIn(await load(seconds), /^tps = ([\d.]+)/m) };
    });

const release = (version: string) => join(released, version, 'evidenced');

const sides = {
  'save-many': evidenced('save-many-10'),
  'save-mongodb': evidenced('save-many-10', undefined, WITH_MONGODB),
  'node-postgres': nodeOnPostgres(1),
  'node-postgres-per-core': nodeOnPostgres(availableParallelism()),
  'save-one': evidenced('save-one-10'),
  'postgres-row-lock': postgresAlone(true),
  'postgres-optimistic': postgresAlone(false),
  'mongodb-many': evidencedOnMongoDB('save-many-10'),
  'node-tuned': nodeOnMongoDB('mongodb-tuned', 1, MANY_STUDIES),
  'node-tuned-per-core': nodeOnMongoDB('mongodb-tuned', availableParallelism(), MANY_STUDIES),
  'node-plain': nodeOnMongoDB('mongodb-plain', 1, MANY_STUDIES),
  'node-plain-per-core': nodeOnMongoDB('mongodb-plain', availableParallelism(), MANY_STUDIES),
  'mongodb-one': evidencedOnMongoDB('save-one-50'),
  'node-tuned-one': nodeOnMongoDB('mongodb-tuned', 1, ONE_STUDY), // a second process would conflict with the first
  complete: evidenced('complete-many-10'),
  'complete-0.2.0': evidenced('complete-many-10', release('0.2.0')),
  'complete-0.5.0': evidenced('complete-many-10', release('0.5.0')),
  'save-0.5.0': evidenced('save-many-10', release('0.5.0')),
  'complete-mongodb': evidenced('complete-many-10', undefined, WITH_MONGODB),
  'complete-mongodb-0.5.0': evidenced('complete-many-10', release('0.5.0'), WITH_MONGODB),
  'save-mongodb-0.5.0': evidenced('save-many-10', release('0.5.0'), WITH_MONGODB),
};
type SideName = keyof typeof sides;

/** `target` is the least ratio of our rate to that of the fastest peer. */
const comparisons: { name: string; ours: SideName; peers: SideName[]; target?: number }[] = [
  { name: 'peer-save-many', ours: 'save-many', peers: ['node-postgres', 'node-postgres-per-core'], target: 4.5 },
  { name: 'peer-save-one', ours: 'save-one', peers: ['postgres-row-lock', 'postgres-optimistic'], target: 2 },
  { name: 'peer-save-mongodb', ours: 'mongodb-many', peers: ['node-tuned', 'node-tuned-per-core'], target: 1.5 },
  { name: 'peer-save-mongodb-plain', ours: 'mongodb-many', peers: ['node-plain', 'node-plain-per-core'], target: 3 },
  { name: 'peer-save-mongodb-one', ours: 'mongodb-one', peers: ['node-tuned-one'], target: 1 },
  { name: 'release-complete', ours: 'complete', peers: ['complete-0.2.0'] },
  { name: 'complete-mongodb', ours: 'complete-mongodb', peers: ['complete-mongodb-0.5.0'] },
  { name: 'save-mongodb', ours: 'save-mongodb', peers: ['save-mongodb-0.5.0'] },
  { name: 'complete-embedded', ours: 'complete', peers: ['complete-0.5.0'] },
  { name: 'save-embedded', ours: 'save-many', peers: ['save-0.5.0'] },
];

function median(values: number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return (sorted[sorted.length >> 1]! + sorted[(sorted.length - 1) >> 1]!) / 2;
}

function medianRound(all: Round[]): Round {
  const of = (figure: keyof Round): number => median(all.map((round) => round[figure] ?? NaN));
  return { rate: of('rate'), serviceCpuMs: of('serviceCpuMs'), mongodCpuMs: of('mongodCpuMs') };
}

function describe(name: SideName, { rate, serviceCpuMs = NaN, mongodCpuMs = NaN }: Round): string {
  if (Number.isNaN(rate)) return `${name.padEnd(24)}skipped`;
  const cpu = `   CPU per Save: service ${serviceCpuMs.toFixed(2)} ms, mongod ${mongodCpuMs.toFixed(2)} ms`;
  return `${name.padEnd(24)}${rate.toFixed(0).padStart(5)}/s${Number.isNaN(serviceCpuMs) ? '' : cpu}`;
}

/** Measures the sides in turn. Every other round reverses the order, so that a drift of the machine favours none. */
async function alternate(names: SideName[]): Promise<Map<SideName, Round[]>> {
  const measured = new Map(names.map((name) => [name, [] as Round[]]));
  for (let number = 1; number <= Number(rounds); number++) {
    for (const name of number % 2 === 1 ? names : names.toReversed()) {
      const round = await sides[name]();
      measured.get(name)!.push(round);
      console.log(`round ${number}  ${describe(name, round)}`);
    }
  }
  return measured;
}

function verdict(ratio: number, target: number | undefined): string {
  if (target === undefined || Number.isNaN(ratio)) return '';
  return `, at least ${target}: ${ratio >= target ? 'reached' : 'missed'}`;
}

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1));
const wanted = comparisons.filter(({ name }) => only.split(',').some((prefix) => name.startsWith(prefix)));
const names = [...new Set(wanted.flatMap(({ ours, peers }) => [ours, ...peers]))];
if (questions !== '200' && wanted.some(({ name }) => name.startsWith('peer-')))
  throw new Error('the peers have a form of 200 questions');
if (names.some((name) => name.includes('postgres'))) startPostgres(directory);
const measured = await alternate(names);
await Promise.all(warmServices.values().map((service) => service.stop()));
await (await sharedMongoDB)?.stop();

const medians = new Map(names.map((name) => [name, medianRound(measured.get(name)!)]));
for (const [name, round] of medians) console.log(`median   ${describe(name, round)}`);
const rows = wanted.map(({ name, ours, peers, target }) => {
  const value = medians.get(ours)!.rate;
  const floor = Math.max(...peers.map((peer) => medians.get(peer)!.rate));
  const ratio = value / floor;
  const rates = `${value.toFixed(0).padStart(5)}/s against ${floor.toFixed(0).padStart(5)}/s`;
  console.log(`${name.padEnd(33)}${rates}: ${ratio.toFixed(2)}${verdict(ratio, target)}`);
  return { name, value, unit: '1/s', floor, ratio, target };
});
writeFileSync(join(directory, 'peers.json'), JSON.stringify({ rows, rounds: Object.fromEntries(measured) }, null, 1));
