// Compares evidenced with its peers and writes DIRECTORY/peers.json. `make bench-peers` runs it in this folder.
// bench DIRECTORY BUILD RELEASED SECONDS ROUNDS ONLY QUESTIONS: BUILD has the programs, and RELEASED has VERSION/evidenced.
import { execFile } from 'node:child_process';
import cluster from 'node:cluster';
import { randomBytes, randomInt } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { startPostgres, withDatabase } from './postgres.js';

/** One way to do the work, from ten clients. Returns commands per second, or NaN if it is unavailable. */
type Side = () => Promise<number>;

const [directory = '', build = '', released = '', seconds = '', rounds = '', only = '', questions = ''] =
  process.argv.slice(2);
const WARM_UP_SECONDS = '5';

async function run([program = '', ...options]: string[], env: NodeJS.ProcessEnv = {}): Promise<string> {
  return (await promisify(execFile)(program, options, { env: { ...process.env, ...env } })).stdout;
}

function rateIn(output: string, pattern: RegExp): number {
  const rate = Number(pattern.exec(output)?.[1]);
  if (!(rate > 0)) throw new Error(`no rate in:\n${output}`);
  return rate;
}

/** A row of `make bench`, on a new store. The environment puts a MongoDB's data on the same disk as the others'. */
const evidenced =
  (row: string, daemon = join(build, 'evidenced'), wrapper: string[] = []): Side =>
  async () => {
    const out = join(directory, 'round.json');
    if (!existsSync(daemon)) return NaN;
    const output = await run(
      [
        ...wrapper,
        join(build, 'tests/load/bench'),
        'measure',
        '--daemon',
        daemon,
        '--directory',
        directory,
        '--out',
        out,
        '--seconds',
        seconds,
        '--rounds',
        '1',
        '--questions',
        questions,
        '--only',
        row,
      ],
      { MONGODB_URI: '', TMPDIR: directory },
    );
    if (output.startsWith('skipped:')) return NaN;
    const { rows } = JSON.parse(readFileSync(out, 'utf8')) as { rows: { name: string; value: number }[] };
    rmSync(out);
    return rows.find(({ name }) => name === row)!.value;
  };

const nodeService =
  (processes: number): Side =>
  () =>
    withDatabase(async () => {
      const workers = Array.from({ length: processes }, () => cluster.fork({ NODE_ENV: 'production' }));
      const ports = await Promise.all(
        workers.map(async (worker) => (await once(worker, 'listening'))[0].port as number),
      );
      const load = (duration: string): Promise<string> =>
        run([
          'wrk',
          '-t1',
          '-c10',
          `-d${duration}s`,
          '-s',
          'save.lua',
          `http://127.0.0.1:${ports[0]}/save`,
          '--',
          String(randomInt(2 ** 31)),
        ]);
      await load(WARM_UP_SECONDS);
      const output = await load(seconds);
      await Promise.all(
        workers.map((worker) => {
          worker.process.kill();
          return once(worker, 'exit');
        }),
      );
      if (/Non-2xx|Socket errors/.test(output)) throw new Error(output);
      return rateIn(output, /Requests\/sec: *([\d.]+)/);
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
      return rateIn(await load(seconds), /^tps = ([\d.]+)/m);
    });

const onMongoDB = ['../../support/with-mongodb', build];
const release = (version: string) => join(released, version, 'evidenced');

const sides = {
  'save-many': evidenced('save-many-10'),
  'save-mongodb': evidenced('save-many-10', undefined, onMongoDB),
  'node-one-process': nodeService(1),
  'node-process-per-core': nodeService(availableParallelism()),
  'save-one': evidenced('save-one-10'),
  'postgres-row-lock': postgresAlone(true),
  'postgres-optimistic': postgresAlone(false),
  complete: evidenced('complete-many-10'),
  'complete-0.2.0': evidenced('complete-many-10', release('0.2.0')),
  'complete-0.5.0': evidenced('complete-many-10', release('0.5.0')),
  'save-0.5.0': evidenced('save-many-10', release('0.5.0')),
  'complete-mongodb': evidenced('complete-many-10', undefined, onMongoDB),
  'complete-mongodb-0.5.0': evidenced('complete-many-10', release('0.5.0'), onMongoDB),
  'save-mongodb-0.5.0': evidenced('save-many-10', release('0.5.0'), onMongoDB),
};
type SideName = keyof typeof sides;

const comparisons: { name: string; ours: SideName; peers: SideName[] }[] = [
  { name: 'peer-save-many', ours: 'save-many', peers: ['node-one-process', 'node-process-per-core'] },
  { name: 'peer-save-mongodb', ours: 'save-mongodb', peers: ['node-one-process', 'node-process-per-core'] },
  { name: 'peer-save-one', ours: 'save-one', peers: ['postgres-row-lock', 'postgres-optimistic'] },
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

/** Measures the sides in turn. Every other round reverses the order, so that a drift of the machine favours none. */
async function alternate(names: SideName[]): Promise<Map<SideName, number[]>> {
  const rates = new Map(names.map((name) => [name, [] as number[]]));
  for (let round = 1; round <= Number(rounds); round++) {
    for (const name of round % 2 === 1 ? names : [...names].reverse()) {
      const rate = await sides[name]();
      rates.get(name)!.push(rate);
      console.log(`round ${round}  ${name.padEnd(24)}${Number.isNaN(rate) ? 'skipped' : `${rate.toFixed(0)}/s`}`);
    }
  }
  return rates;
}

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1));
cluster.setupPrimary({ exec: fileURLToPath(new URL('server.js', import.meta.url)) });
const wanted = comparisons.filter(({ name }) => only.split(',').some((prefix) => name.startsWith(prefix)));
if (wanted.some(({ name }) => name.startsWith('peer-'))) {
  if (questions !== '200') throw new Error('the peers have a form of 200 questions');
  startPostgres(directory);
}
const rates = await alternate([...new Set(wanted.flatMap(({ ours, peers }) => [ours, ...peers]))]);
const rows = wanted.map(({ name, ours, peers }) => {
  const value = median(rates.get(ours)!),
    floor = Math.max(...peers.map((peer) => median(rates.get(peer)!)));
  console.log(
    `${name.padEnd(20)}${value.toFixed(0).padStart(6)}/s against ${floor.toFixed(0).padStart(5)}/s: ${(value / floor).toFixed(2)}`,
  );
  return { name, value, unit: '1/s', floor, ratio: value / floor };
});
writeFileSync(join(directory, 'peers.json'), JSON.stringify({ rows, rounds: Object.fromEntries(rates) }, null, 1));
