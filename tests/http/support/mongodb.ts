// Real MongoDB servers for tests that run under tests/support/with-mongodb, which kills any that are left.
import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { recorded } from './recording.js';

const execute = promisify(execFile);
const tool = resolve(process.env['EVIDENCED_BIN'] ?? 'build/test', 'tests/support/mongodb');
const script = 'tests/support/mongodb-server';

/** The URI of an empty database, reserved until this process exits. */
export const leaseDatabase = () => execFileSync(tool, ['lease', String(process.pid)], { encoding: 'utf8' }).trim();

/** The `skip` option of a test that starts this program. */
export const skipWithout = (program: string) =>
  process.env['EVIDENCED_TEST_REQUIRE_MONGODB'] === undefined &&
  spawnSync(program, ['--version']).error !== undefined &&
  `${program} is not on the PATH`;

/** Waits for a primary, runs the command and returns the reply. */
export function runCommand<Reply>(uri: string, command: object, database = 'admin'): Promise<Reply> {
  return recorded(`MongoDB ${JSON.stringify(command)}`, async () => {
    const { stdout } = await execute(tool, ['run', database, JSON.stringify(command)], {
      env: { ...process.env, MONGODB_URI: uri },
    });
    return JSON.parse(stdout) as Reply;
  });
}

/** Writes the database's collections, with their indexes, to a file. */
export const dumpDatabase = (uri: string, database: string, file: string) =>
  execFileSync(tool, ['dump', database, file], { env: { ...process.env, MONGODB_URI: uri } });

export const loadDatabase = (uri: string, database: string, file: string) =>
  execFileSync(tool, ['load', database, file], { env: { ...process.env, MONGODB_URI: uri } });

/** Removes the records of killed daemons now, as their expiry would half a minute later. No daemon may be running. */
export const expireDaemons = (uri: string) =>
  runCommand(uri, { delete: 'instance', deletes: [{ q: {}, limit: 0 }] }, /\/\/[^/]*\/([^?]*)/.exec(uri)![1]);

export class Server {
  readonly #directory = mkdtempSync(resolve(process.env['EVIDENCED_TEST_MONGODB_LEASES']!, '../server.'));
  host = '';

  constructor(readonly command: string[]) {}

  /** After a kill it has the same data and port. */
  async start(): Promise<this> {
    this.host = `127.0.0.1:${(await execute(script, ['start', this.#directory, ...this.command])).stdout.trim()}`;
    return this;
  }

  async kill(): Promise<void> {
    await execute(script, ['kill', this.#directory]);
  }

  signal(name: NodeJS.Signals): void {
    process.kill(Number(readFileSync(resolve(this.#directory, 'pid'), 'utf8')), name);
  }

  /** The URI of this server alone. */
  get uri(): string {
    return `mongodb://${this.host}/?directConnection=true`;
  }
}

export class ReplicaSet {
  private constructor(
    readonly name: string,
    readonly members: Server[],
  ) {}

  /** One that holds its elections sooner than MongoDB does by default. */
  static start(name: string, size: number, ...flags: string[]): Promise<ReplicaSet> {
    return ReplicaSet.startWith({ electionTimeoutMillis: 5000, heartbeatIntervalMillis: 500 }, name, size, ...flags);
  }

  static async startWith(settings: object, name: string, size: number, ...flags: string[]): Promise<ReplicaSet> {
    const servers = await Promise.all(
      Array.from({ length: size }, () =>
        new Server(['mongod', '--replSet', name, '--oplogSize', '256', ...flags]).start(),
      ),
    );
    const members = servers.map(({ host }, _id) => ({ _id, host }));
    await runCommand(servers[0]!.uri, { replSetInitiate: { _id: name, members, settings } });
    const set = new ReplicaSet(name, servers);
    await set.awaitReplication();
    return set;
  }

  get hosts(): string {
    return this.members.map(({ host }) => host).join();
  }

  uri(database = ''): string {
    return `mongodb://${this.hosts}/${database}?replicaSet=${this.name}`;
  }

  async awaitReplication(): Promise<void> {
    await runCommand(this.uri(), {
      appendOplogNote: 1,
      data: { note: 'test' },
      writeConcern: { w: this.members.length },
    });
  }

  async primary(): Promise<Server> {
    const { me } = await runCommand<{ me: string }>(this.uri(), { hello: 1 });
    return this.members.find(({ host }) => host === me)!;
  }

  async kill(): Promise<void> {
    await Promise.all(this.members.map((member) => member.kill()));
  }
}
