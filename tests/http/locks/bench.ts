// bench RESULTS SECONDS local|cluster: measures locks over the network and adds the rows to the RESULTS file.
// `local` also measures Redis and etcd if they are on the PATH. All servers are driven through the same raw socket client.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { newKey, type Schemas } from '../support/caller.js';
import { Daemon } from '../support/daemon.js';
import { metric } from '../support/locks.js';
import { Review } from '../support/review.js';
import { freePorts, startCluster, until } from './cluster.js';

const [results = '', seconds, part] = process.argv.slice(2);
type Row = { name: string; value: number; unit: string; floor: number | null; ratio: number | null; p99_ratio: null };
type Step = () => Promise<unknown>;
const rows: Row[] = [];

function report(name: string, value: number, unit: string, floor: number | null = null): void {
  rows.push({ name, value, unit, floor, ratio: floor === null ? null : value / floor, p99_ratio: null });
  console.log(
    name.padEnd(32),
    value.toFixed(2).padStart(10),
    unit,
    floor === null ? '' : `(${(value / floor).toFixed(2)} of ${floor.toFixed(2)})`,
  );
}

type Sample = { latencies: number[]; completed: number; elapsedMs: number };

/** Repeats the steps side by side, for `durationMs` or for `count` steps in all. */
async function sample(steps: Step[], durationMs: number, count?: number): Promise<Sample> {
  const latencies: number[] = [],
    start = performance.now();
  let completed = 0; // within the time: a straggler in back-off must not lower the rate
  await Promise.all(
    steps.map(async (step) => {
      while (count === undefined ? performance.now() - start < durationMs : latencies.length < count) {
        const before = performance.now();
        await step();
        latencies.push(performance.now() - before);
        if (count !== undefined || performance.now() - start < durationMs) completed++;
      }
    }),
  );
  return { latencies, completed, elapsedMs: count === undefined ? durationMs : performance.now() - start };
}

/** Reports the rate, and the p99 relative to the median. Returns the rate. */
function summarise(name: string, samples: Sample[], baseline: number | null = null): number {
  const sorted = samples.flatMap((one) => one.latencies).sort((a, b) => a - b);
  const rate =
    (samples.reduce((sum, one) => sum + one.completed, 0) * 1000) /
    samples.reduce((sum, one) => sum + one.elapsedMs, 0);
  report(name, rate, '/s', baseline);
  report(`${name}-p99`, sorted[Math.floor(sorted.length * 0.99)]!, 'ms', sorted[sorted.length >> 1]);
  return rate;
}

async function measure(name: string, steps: Step[], baseline: number | null = null, count?: number): Promise<number> {
  return summarise(name, [await sample(steps, Number(seconds) * 1000, count)], baseline);
}

function client(port: number, isComplete: (text: string) => boolean): (request: string) => Promise<string> {
  let text = '',
    resolve: (response: string) => void;
  const socket = connect({ host: '127.0.0.1', port, noDelay: true }).setEncoding('latin1').unref();
  socket.on('data', (piece: string) => {
    if (isComplete((text += piece))) resolve(text);
  });
  return (request) =>
    new Promise((done) => {
      [text, resolve] = ['', done];
      socket.write(request);
    });
}

function httpClient(url: string, token?: string) {
  const send = client(
    Number(new URL(url).port),
    (text) => text.length === text.indexOf('\r\n\r\n') + 4 + Number(/content-length: (\d+)/i.exec(text)?.[1]),
  );
  const headers = `Host: localhost\r\nContent-Type: application/json\r\n${token === undefined ? '' : `Authorization: Bearer ${token}\r\n`}`;
  return async <T>(path: string, body: object): Promise<T> => {
    const json = JSON.stringify(body),
      key = newKey();
    for (;;) {
      const response = await send(
        `POST ${path} HTTP/1.1\r\n${headers}Idempotency-Key: ${key}\r\nContent-Length: ${json.length}\r\n\r\n${json}`,
      );
      if (response.startsWith('HTTP/1.1 200')) return JSON.parse(response.slice(response.indexOf('\r\n\r\n'))) as T;
      if (!response.includes('"retryable":true')) throw new Error(response);
    }
  };
}

const times = <T>(count: number, make: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => make(index));

/** One step acquires and releases. */
function locker(daemon: Daemon, review: Review, nextStudy = () => review.studies[0]!): Step {
  const post = httpClient(daemon.api, review.admin.token);
  return async () => {
    const path = `${review.path}/studies/${nextStudy()}/lock`;
    const { token } = await post<Schemas['LockReceipt']>(path, { lockId: newKey(), waitMs: 30_000 });
    await post(`${path}/release`, { token });
  };
}

function redisLocker(port: number, backoffMs: number): Step {
  const send = client(port, (text) => text.endsWith('\r\n')),
    owner = newKey();
  return async () => {
    while ((await send(`SET lock ${owner} NX PX 30000\r\n`)) !== '+OK\r\n')
      if (backoffMs > 0) await setTimeout(Math.random() * backoffMs);
    await send(
      `EVAL "if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) end" 1 lock ${owner}\r\n`,
    );
  };
}

async function etcdLocker(url: string): Promise<Step> {
  const post = httpClient(url),
    { ID: lease } = await post<{ ID: string }>('/v3/lease/grant', { TTL: 600 });
  return async () =>
    post('/v3/lock/unlock', { key: (await post<{ key: string }>('/v3/lock/lock', { name: btoa('lock'), lease })).key });
}

async function withServer(command: string, ready: RegExp, run: () => Promise<number>): Promise<number | null> {
  const [program = '', ...flags] = command.split(' ');
  if (spawnSync(program, ['--version']).error !== undefined) {
    console.log(`skipped: ${program} is not on the PATH`);
    return null;
  }
  const cwd = mkdtempSync(join(dirname(results), 'peer-')),
    server = spawn(program, flags, { cwd }),
    exited = once(server, 'exit');
  let log = '';
  for (const stream of [server.stdout, server.stderr])
    stream.on('data', (piece) => {
      log += String(piece);
    });
  try {
    await until(program, () => ready.test(log));
    return await run();
  } finally {
    server.kill('SIGKILL');
    await exited;
    rmSync(cwd, { recursive: true });
  }
}

async function local(): Promise<void> {
  const [port = 0, ...others] = await freePorts(3),
    [url = '', peer] = others.map((one) => `http://127.0.0.1:${one}`);
  const redis = await withServer(
    `redis-server --bind 127.0.0.1 --port ${port} --appendonly yes --appendfsync always`,
    /Ready to accept/,
    async () => {
      await measure('lock-redis-free', [redisLocker(port, 0)]);
      return Math.max(
        await measure(
          'lock-redis-spinning',
          times(10, () => redisLocker(port, 0)),
        ),
        await measure(
          'lock-redis-backoff',
          times(10, () => redisLocker(port, 10)),
        ),
      );
    },
  );
  await withServer(
    `etcd --listen-client-urls ${url} --advertise-client-urls ${url} --listen-peer-urls ${peer} ` +
      `--initial-advertise-peer-urls ${peer} --initial-cluster default=${peer}`,
    /serving (insecure )?client/,
    async () => {
      await measure('lock-etcd-free', [await etcdLocker(url)]);
      return measure('lock-etcd-contended', await Promise.all(times(10, () => etcdLocker(url))));
    },
  );
  const daemon = await Daemon.start(),
    review = await Review.ready(daemon);
  await measure('lock-free', [locker(daemon, review)]);
  await measure(
    'lock-contended',
    times(10, () => locker(daemon, review)),
    redis,
  );
  await locksOff(daemon);
  await daemon.done();
}

/** Ten reviewers save on one study through the daemons. */
async function savers(daemons: Daemon[]) {
  const review = await Review.ready(daemons[0]!, 1, { target: 10 });
  let saved = 0;
  const steps = await Promise.all(
    times(10, async (index) => {
      const post = httpClient(daemons[index % daemons.length]!.api, (await review.member('reviewer')).token);
      let last: Schemas['SessionReceipt'] | undefined;
      return async () => {
        const answers = [
          { question: 'participants', value: ++saved, baseRevision: last?.answers[0]?.revision ?? null },
        ];
        last = await post(
          `${review.session()}/save`,
          review.body({}, { baseVersion: last?.versionId ?? null, answers }),
        );
      };
    }),
  );
  const conflictsPerSave = async () => (await metric(daemons, 'evidenced_retries_total{command="Save"')) / saved;
  return { steps, samples: [] as Sample[], conflictsPerSave };
}

/** The sides take turns, so that all see the same machine. */
async function alternate(sides: { steps: Step[]; samples: Sample[] }[]): Promise<void> {
  for (let round = 0; round < 4; round++)
    for (const side of sides) side.samples.push(await sample(side.steps, Number(seconds) * 1000));
}

/** Saves without a home map, relative to the release before locks if RELEASED_BIN names an optimised build of it. */
async function locksOff(daemon: Daemon): Promise<void> {
  const released =
    process.env['RELEASED_BIN'] === undefined ? null : await Daemon.start({}, {}, process.env['RELEASED_BIN']);
  const now = await savers([daemon]),
    before = released && (await savers([released]));
  await alternate(before === null ? [now] : [before, now]);
  summarise('lock-off-save', now.samples, before && summarise('lock-off-save-released', before.samples));
  await released?.done();
}

/** A barrier is a majority write, so its backlog is the other writes that the store has to commit. */
async function recovery(daemons: Daemon[], review: Review): Promise<void> {
  const recover = [locker(daemons[0]!, review, () => review.studies.pop()!)],
    keys = Math.floor(review.studies.length / 3);
  const idle = await measure('lock-recovery', recover, null, keys),
    writers: Step[] = [];
  for (const count of [10, 40]) {
    while (writers.length < count) writers.push(...(await savers(daemons)).steps);
    let running = true;
    const backlog = writers.map(async (write) => {
      while (running) await write();
    });
    await measure(`lock-recovery-backlog-${count}`, recover, idle, keys);
    running = false;
    await Promise.all(backlog);
  }
}

/** Compares with a fleet that has no home map. */
async function lanes(daemons: Daemon[]): Promise<void> {
  const first = await Daemon.start(),
    plain = [first, await first.beside(), await first.beside()];
  const off = await savers(plain),
    on = await savers(daemons);
  await alternate([off, on]);
  summarise('lock-lanes', on.samples, summarise('lock-lanes-off', off.samples));
  report('lock-lanes-conflicts', await on.conflictsPerSave(), '/save', await off.conflictsPerSave());
  for (const daemon of plain.reverse()) await daemon.done();
}

async function cluster(): Promise<void> {
  const daemons = await startCluster(5, await freePorts(3)),
    keys = 200;
  await lanes(daemons);
  const review = await Review.ready(daemons[0]!, keys);
  let next = 0;
  await measure('lock-cold', [locker(daemons[0]!, review, () => review.studies[next++]!)], null, keys);
  const pair = times(2, (node) => locker(daemons[node]!, review));
  await measure('lock-cached', [pair[0]!]);
  await measure('lock-handoff', [() => pair[next++ % 2]!()]);
  await measure(
    'lock-cluster-contended',
    times(10, (index) => locker(daemons[index % 3]!, review)),
  );
  await Promise.all(
    daemons.map(async (daemon) => {
      await daemon.kill();
      await daemon.restart();
    }),
  );
  const restarted = performance.now();
  await Promise.all(review.studies.splice(0, 20).map((study) => locker(daemons[0]!, review, () => study)()));
  report('lock-quarantine', performance.now() - restarted, 'ms', 5000);
  await recovery(daemons, review);
  for (const daemon of daemons.reverse()) await daemon.done();
}

await (part === 'cluster' ? cluster() : local());
const earlier = existsSync(results) ? (JSON.parse(readFileSync(results, 'utf8')) as { rows: Row[] }).rows : [];
writeFileSync(
  results,
  JSON.stringify({ rows: [...earlier.filter((old) => !rows.some((row) => row.name === old.name)), ...rows] }, null, 1),
);
