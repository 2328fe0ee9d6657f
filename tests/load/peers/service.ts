// Starts a Node peer as a cluster of server.ts, and loads it with wrk.
import cluster, { type Worker } from 'node:cluster';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { numberIn, run } from './programs.js';
import type { Peer } from './server.js';

/** Each of the `studies` has a session for each of the `reviewers`. */
export interface Load {
  clients: number;
  studies: number;
  reviewers: number;
}

export interface Service {
  /** Sends Saves without pause, and throws if one fails. */
  load(load: Load, seconds: string): Promise<{ rate: number; acknowledged: number }>;
  /** Waits for the requests in progress, and returns the CPU time of all the service's processes so far. */
  cpuUsWhenIdle(): Promise<number>;
  stop(): Promise<void>;
}

/** Workers that listen on port 0 would all get the same port, even those of different services. */
async function freePort(): Promise<number> {
  await using server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}

async function cpuUsOf(worker: Worker): Promise<number> {
  worker.send('cpu');
  return (await once(worker, 'message'))[0] as number;
}

export async function startService(peer: Peer, processes: number, env: NodeJS.ProcessEnv = {}): Promise<Service> {
  const port = await freePort();
  cluster.setupPrimary({ exec: fileURLToPath(new URL('server.js', import.meta.url)) });
  const workers = Array.from({ length: processes }, () =>
    cluster.fork({ ...env, NODE_ENV: 'production', PEER: peer, PEER_PORT: port }),
  );
  const exits = workers.map((worker) => once(worker, 'exit'));
  const listening = Promise.all(workers.map((worker) => once(worker, 'listening')));
  if (!(await Promise.race([listening.then(() => true), Promise.race(exits).then(() => false)])))
    throw new Error(`${peer} did not start`);
  return {
    async load({ clients, studies, reviewers }, seconds) {
      const options = ['-t1', `-c${clients}`, `-d${seconds}s`, '--timeout=10s', '-s', 'save.lua'];
      const scriptArguments = [randomInt(2 ** 31), studies, reviewers].map(String);
      const output = await run(['wrk', ...options, `http://127.0.0.1:${port}/save`, '--', ...scriptArguments]);
      if (/Non-2xx|Socket errors/.test(output)) throw new Error(output);
      return {
        rate: numberIn(output, /Requests\/sec: *([\d.]+)/),
        acknowledged: numberIn(output, /(\d+) requests in/),
      };
    },
    cpuUsWhenIdle: async () => (await Promise.all(workers.map(cpuUsOf))).reduce((sum, us) => sum + us),
    async stop() {
      for (const worker of workers) worker.process.kill();
      await Promise.all(exits);
    },
  };
}
