// Locks across three real daemons. Nodes a and b reach c through a proxy, which can partition it.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { connect as connectTls } from 'node:tls';
import { newKey, type Caller } from '../support/caller.js';
import { Daemon } from '../support/daemon.js';
import { ctl, metric, retitle } from '../support/locks.js';
import { Review } from '../support/review.js';
import { certificates, freePorts, homesOf, nodeOptions, startCluster, until } from './cluster.js';

let daemons: Daemon[],
  review: Review,
  ports: number[],
  partitioned = false;
const jobs: Caller[] = []; // one per daemon
const studies: Record<string, string[]> = { a: [], b: [], c: [] }; // paths, by home

const proxy = createServer((client) => {
  const server = connect(ports[2]!, '127.0.0.1');
  for (const [from, to] of [
    [client, server],
    [server, client],
  ] as const)
    from
      .setNoDelay()
      .on('data', (bytes) => partitioned || to.write(bytes))
      .on('error', () => to.destroy())
      .on('close', () => to.destroy());
});

before(async () => {
  ports = await freePorts(5);
  proxy.listen(ports[3], '127.0.0.1').unref();
  daemons = await startCluster(3, ports, [ports[0]!, ports[1]!, ports[3]!]);
  review = await Review.ready(daemons[0]!, 60);
  for (const daemon of daemons) {
    jobs.push(await review.member('admin', 'reviewer'));
    jobs.at(-1)!.moveTo(daemon);
  }
  for (const study of review.studies.map((id) => `${review.path}/studies/${id}`))
    studies[await until('peers to connect', async () => (await review.admin.get(`${study}/lock`)).json.home)]!.push(
      study,
    );
});
after(async () => {
  for (const daemon of daemons.reverse()) await daemon.done();
});

const tryLock = async (job: Caller, study: string, waitMs = 0, lockId = newKey()) =>
  (await job.post(`${study}/lock`, { lockId, waitMs })).json;
const hold = (job: Caller, study: string): Promise<string> =>
  until('the lock', async () => (await tryLock(job, study, 5000)).token);

test('a lock taken at one node is retried, used and released at the others', async () => {
  const job = await review.member('admin'),
    study = studies['b']![0]!;
  const on = (node: number) => {
    job.moveTo(daemons[node]!);
    return job;
  };
  await until('a round that fits into one lease', async () => {
    const { metadataVersion } = (await job.get(study)).json,
      lockId = newKey();
    const { token } = await tryLock(on(0), study, 5000, lockId);
    return (
      token !== undefined &&
      (await tryLock(on(2), study, 0, lockId)).token === token &&
      (await on(1).post(`${study}/lock/renew`, { token })).status === 200 &&
      (await retitle(on(2), study, token, metadataVersion, lockId)).status === 200 &&
      (await on(1).post(`${study}/lock/release`, { token })).status === 200
    );
  });
  await hold(jobs[1]!, study);
  assert.ok((await metric(daemons, 'evidenced_lock_events_total{event="barrier"}')) > 0);
});

test('a waiter on another node revokes a renewing holder, but not lock run', async () => {
  const study = studies['a']![2]!,
    token = await hold(jobs[0]!, study),
    next = hold(jobs[1]!, study);
  await until('the revocation', async () => (await jobs[0]!.post(`${study}/lock/renew`, { token })).status === 409);
  assert.ok((await next) > token);

  const other = studies['a']![3]!;
  const run = ctl(
    daemons[0]!,
    'lock',
    'run',
    '--project',
    review.project,
    '--study',
    other.split('/').pop()!,
    '--',
    'sleep',
    '4',
  );
  await until('the command to start', async () => (await jobs[0]!.get(`${other}/lock`)).json.held);
  await hold(jobs[1]!, other);
  assert.deepEqual(await run, { status: 0, out: '', error: '' });
});

type Increment = { token: string; read: number; after: string; outcome: string };

/** The counter is the study's title: its value and the token that wrote it. */
async function increment(job: Caller, study: string, history: Increment[]): Promise<void> {
  const { token } = await tryLock(job, study, 5000);
  const seen = (await job.get(study)).json;
  if (token === undefined || seen.metadataVersion === undefined) return setTimeout(50);
  const [value, after] = seen.metadataVersion === 0 ? ['0', ''] : seen.title.split(' ');
  const entry = { token, read: Number(value), after, outcome: 'OutcomeUnknown' };
  history.push(entry);
  entry.outcome =
    (await retitle(job, study, token, seen.metadataVersion, `${entry.read + 1} ${token}`)).json.outcome ?? 'OK';
  await job.post(`${study}/lock/release`, { token });
}

function checkHistory(history: Increment[], title: string): void {
  const byToken = new Map(history.map((entry) => [entry.token, entry]));
  assert.equal(byToken.size, history.length, 'a token was issued twice');
  assert.deepEqual(
    history.filter((entry) => entry.outcome === 'StaleBase'),
    [],
    'the counter changed under a holder',
  );
  const [total, last] = title.split(' ');
  let token = last!;
  for (let value = Number(total); value > 0; value--) {
    const entry = byToken.get(token)!;
    assert.ok(
      entry.read === value - 1 && entry.after < token && ['OK', 'OutcomeUnknown'].includes(entry.outcome),
      JSON.stringify(entry),
    );
    byToken.delete(token);
    token = entry.after;
  }
  assert.deepEqual(
    [...byToken.values()].filter((entry) => entry.outcome === 'OK'),
    [],
    'an acknowledged increment was lost',
  );
}

test('a counter under the lock has a serial history through a pause, a partition and kills', async (context) => {
  const study = studies['a']![0]!,
    history: Increment[] = [];
  const successes = () => history.filter((entry) => entry.outcome === 'OK').length;
  const progress = (goal = successes() + 15) => until('increments', () => successes() >= goal);
  const restart = async (node: number) => {
    await daemons[node]!.kill();
    await daemons[node]!.restart();
  };
  const faults: [inject: () => unknown, heal?: () => unknown][] = [
    [() => daemons[2]!.signal('SIGSTOP'), () => daemons[2]!.signal('SIGCONT')],
    [() => (partitioned = true), () => (partitioned = false)],
    [() => restart(2)],
    [() => restart(0)], // the home
  ];
  let running = true;
  const workers = [...jobs, ...jobs].map(async (job) => {
    while (running)
      await increment(job, study, history).catch((error) => {
        // fetch fails with a TypeError
        if (!(error instanceof TypeError)) throw error;
        return setTimeout(50);
      });
  });
  try {
    for (const [inject, heal] of faults) {
      await progress();
      const token = await hold(jobs[2]!, study);
      await inject();
      await progress();
      heal?.();
      const { metadataVersion } = (await review.admin.get(study)).json;
      const late = await retitle(jobs[2]!, study, token, metadataVersion, 'stale');
      assert.match(late.json.outcome, /^Lock(NotHeld|Unavailable)$/);
    }
  } finally {
    running = false;
    daemons[2]!.signal('SIGCONT');
    await Promise.all(workers);
  }
  checkHistory(history, (await review.admin.get(study)).json.title);
  context.diagnostic(`${successes()} increments in ${history.length} critical sections`);
});

test('a dead node blocks only the locks it homes, until the operator replaces it', async () => {
  const job = jobs[1]!,
    orphan = studies['c']![0]!,
    first = daemons[0]!,
    old = await hold(job, orphan);
  await daemons[2]!.kill();
  await until('the delegation to end', async () => (await tryLock(job, orphan)).cause === 'unreachable');
  await hold(job, studies['a']![1]!);
  assert.equal(
    (await job.post(`${orphan}/forms/${review.form}/session/save`, review.body({ participants: 1 }))).status,
    200,
  );

  daemons.push(await first.beside(nodeOptions('d', ports[4]!)));
  jobs[2]!.moveTo(daemons[3]!);
  assert.equal((await tryLock(jobs[2]!, orphan)).cause, 'noHomeMap');
  assert.equal(
    (await ctl(first, 'homes', 'stage', homesOf(['a', 'b', 'd'], [ports[0]!, ports[1]!, ports[4]!]))).status,
    0,
  );
  await until('acknowledgements', async () =>
    /Node c has not/.test((await ctl(first, 'homes', 'activate', '--wait', '0')).error),
  );
  assert.equal((await ctl(first, 'homes', 'fence', 'c')).status, 0);
  const activated = Date.now();
  assert.equal((await ctl(first, 'homes', 'activate')).status, 0);
  assert.ok((await hold(jobs[2]!, orphan)) > old);
  assert.ok(Date.now() - activated >= 3000, 'the old generation drains first');
  first.signal('SIGTERM');
  assert.equal(await first.ended(), 0);
});

test('a peer with a bad frame or certificate is disconnected', async () => {
  const other = join(certificates, 'other');
  execFileSync('deploy/lock-certificates', [other, 'a']);
  const frame = (...start: number[]) => Buffer.concat([Buffer.from(start)], 156),
    heartbeat = frame(0, 0, 0, 156, 1);
  for (const [identity, bytes, reason] of [
    ['a', Buffer.from([127, 0, 0, 0, 1]), /wrong length/],
    ['a', frame(0, 0, 0, 156, 2), /protocol version/],
    ['a', frame(0, 0, 0, 156, 1, 99), /malformed/],
    ['a', heartbeat, /different home map/],
    ['d', heartbeat, /exactly one node/],
    ['other/a', heartbeat, /verify failed/],
    ['', heartbeat, /did not return a certificate/],
  ] as const) {
    const pair = await freePorts(2),
      pem = (name: string) => readFileSync(join(certificates, name));
    const daemon = await Daemon.start({
      store: 'embedded',
      ...nodeOptions('b', pair[1]!),
      'lock-homes': homesOf(['a', 'b'], pair),
    });
    const failure = daemon.logged('lock-peer-failed');
    const credentials = identity === '' ? {} : { cert: pem(`${identity}.crt`), key: pem(`${identity}.key`) };
    const socket = connectTls({
      host: '127.0.0.1',
      port: pair[1]!,
      servername: 'b',
      ca: pem('ca.crt'),
      ...credentials,
    });
    await new Promise((closed) => socket.resume().on('error', closed).on('close', closed).write(bytes));
    const logged = await failure;
    await daemon.done();
    assert.match(String(logged['reason']), reason);
  }
});

test('a reload takes up new certificates, and keeps the old ones while the files are unusable', async () => {
  const [live = '', old = '', renewed = ''] = ['live', 'old', 'renewed'].map((name) => join(certificates, name)),
    pair = await freePorts(2);
  for (const directory of [old, renewed]) execFileSync('deploy/lock-certificates', [directory, 'a', 'b']);
  cpSync(old, live, { recursive: true });
  const daemon = await Daemon.start({
    store: 'embedded',
    ...nodeOptions('b', pair[1]!, live),
    'lock-homes': homesOf(['a', 'b'], pair),
  });
  const reload = (event: string) => {
    daemon.signal('SIGHUP');
    return daemon.logged(event);
  };
  const heartbeat = async (directory: string) => {
    const pem = (name: string) => readFileSync(join(directory, name));
    const socket = connectTls({
      host: '127.0.0.1',
      port: pair[1]!,
      servername: 'b',
      ca: pem('ca.crt'),
      cert: pem('a.crt'),
      key: pem('a.key'),
    });
    await once(socket, 'data').finally(() => socket.destroy());
  };
  writeFileSync(join(live, 'b.key'), 'half written');
  assert.match(String((await reload('lock-certificate-unusable'))['reason']), /lock-key-file/);
  await heartbeat(old);
  cpSync(renewed, live, { recursive: true });
  await reload('lock-certificate-reloaded');
  await heartbeat(renewed);
  await assert.rejects(heartbeat(old), /certificate/);
  await daemon.done();
});
