// The real daemon in a process of its own: fresh directory, free ports, its own keys.
import { spawn, type ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { leaseDatabase } from './mongodb.js';
import { SigningKey } from './signing_key.js';

const issuer = 'https://issuer.test';
const audience = 'evidenced-test';

/** A directory with `evidenced` and `evidencectl` of one build. */
const programs = resolve(process.env['EVIDENCED_BIN'] ?? 'build/test');

/** Do the programs have AddressSanitizer? They are then slower, and their resident memory says little. */
export const isSanitized = [join(programs, 'evidencectl')].some(path => existsSync(path) && readFileSync(path).includes('__asan_init'));

/** Fails the running test through ../faults.mjs, or else the process. */
function reportFault(text: string): void {
  const directory = process.env['EVIDENCED_TEST_FAULTS'];
  if (directory !== undefined) return writeFileSync(join(directory, randomUUID()), text);
  console.error(text);
  process.exitCode = 1;
}

/** Of the daemon's log: one JSON line each. */
type LogLine = { event: string } & Record<string, unknown>;

const generous = {
  'subject-rate': '1000000', 'subject-burst': '1000000', 'subject-in-flight': '10000',
  // Longer than a test file may run. During a synchronous child process, fetch cannot see its idle connection close, and then reuses it.
  'idle-seconds': '3600',
};

const freshStore = () => process.env['EVIDENCED_TEST_STORE'] === 'mongodb' ? leaseDatabase() : 'embedded';

type Waiting = { event: string; matches: (line: LogLine) => boolean; found: (line: LogLine) => void; ended: (why: Error) => void };

// No daemon and no data outlive the test that made them, however that ends, but for SIGKILL.
const alive = new Set<ChildProcess>(), directories = new Set<string>();
process.on('exit', () => {
  for (const child of alive) child.kill('SIGKILL');
  for (const directory of directories) rmSync(directory, { recursive: true, force: true });
});
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => process.exit(1));
process.stdout.on('error', () => process.exit(1)); // nobody listens any more

/** One process: what it says, and who waits for what it says. */
class Run {
  readonly child: ChildProcess;
  /** It has ended, and its log is read. */
  readonly closed: Promise<unknown>;
  readonly #waiting: Waiting[] = [];
  #tail: string[] = []; // the last lines of its log
  #hasListened = false;
  /** The exit statuses and signals that the test has asked for. */
  readonly expected = new Set<number | NodeJS.Signals>();

  constructor(directory: string, flags: string[], environment: Record<string, string>) {
    const own = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('EVIDENCED_')));
    this.child = spawn(join(directory, 'evidenced'), flags, { stdio: ['ignore', 'ignore', 'pipe'], env: { ...own, ...environment } });
    alive.add(this.child);
    const lines = createInterface({ input: this.child.stderr! });
    lines.on('line', line => this.#read(line));
    lines.on('close', () => {
      for (const { event, ended } of this.#waiting.splice(0)) ended(new Error(`the daemon ended before ${event}:\n${this.#tail.join('\n')}`));
    });
    this.closed = once(this.child, 'close');
    this.child.on('close', (status, signal) => {
      alive.delete(this.child);
      const refusedToStart = !this.#hasListened && signal === null; // which restart() throws
      if (!refusedToStart && !this.expected.has(signal ?? status!)) reportFault(`the daemon ended with ${signal ?? status}, unexpectedly:\n${this.#tail.join('\n')}`);
    });
  }

  logged(event: string, matches: Waiting['matches'] = () => true): Promise<LogLine> {
    return new Promise((found, ended) => this.#waiting.push({ event, matches, found, ended }));
  }

  #read(text: string): void {
    this.#tail = [...this.#tail.slice(-40), text];
    let line: LogLine;
    try {
      line = JSON.parse(text) as LogLine;
    } catch {
      return;
    }
    this.#hasListened ||= line.event === 'listening';
    const at = this.#waiting.findIndex(({ event, matches }) => event === line.event && matches(line));
    if (at >= 0) this.#waiting.splice(at, 1)[0]!.found(line);
  }
}

export class Daemon {
  readonly #directory = mkdtempSync(join(tmpdir(), 'evidenced-http-'));
  readonly #key = new SigningKey();
  readonly #options: Record<string, string>;
  #run: Run | undefined;
  api = '';
  admin = '';
  /** The directory of the released daemon to run instead of this build. Takes effect at the next start. */
  released: string | null = null;

  protected constructor(options: Record<string, string>) {
    directories.add(this.#directory);
    this.#options = {
      listen: '127.0.0.1:0', 'admin-listen': '127.0.0.1:0', data: join(this.#directory, 'data'), 'free-mib': '64',
      'drain-seconds': '0', 'token-jwks': join(this.#directory, 'jwks.json'), 'token-issuer': issuer,
      'token-audience': audience, store: options['store'] ?? freshStore(), ...generous, ...options,
    };
    this.#key.write(this.#directory);
  }

  /** A fresh one that listens. Options as the daemon's flags, without the dashes. */
  static async start(options: Record<string, string> = {}, environment: Record<string, string> = {}, released: string | null = null): Promise<Daemon> {
    const daemon = new Daemon(options);
    daemon.released = released;
    await daemon.restart(environment);
    return daemon;
  }

  /** Another one on the same records, which takes the same tokens. Only a MongoDB has room for two. */
  beside(options: Record<string, string> = {}, released: string | null = null): Promise<Daemon> {
    return Daemon.start({ ...this.#options, ...options, data: join(mkdtempSync(join(this.#directory, 'beside-')), 'data') }, {}, released);
  }

  /** Run again on the same data, on other ports unless `overrides` names them. */
  async restart(environment: Record<string, string> = {}, overrides: Record<string, string> = {}): Promise<void> {
    const flags = Object.entries({ ...this.#options, ...overrides }).flatMap(([name, value]) => [`--${name}`, value]);
    const run = new Run(this.released ?? programs, flags, environment);
    if (environment['EVIDENCED_CRASH_AT'] !== undefined) run.expected.add('SIGKILL');
    this.#run = run;
    const { api_port: apiPort, admin_port: adminPort } = await run.logged('listening');
    this.api = `http://127.0.0.1:${apiPort}`;
    this.admin = `http://127.0.0.1:${adminPort}`;
  }

  get pid(): number {
    return this.#run!.child.pid!;
  }

  get store(): string {
    return this.#options['store']!;
  }

  /** The socket the operator asks at. */
  get control(): string {
    return join(this.#options['data']!, 'control.sock');
  }

  /** The next line of this event. */
  logged(event: string, matches?: Waiting['matches']): Promise<LogLine> {
    return this.#run!.logged(event, matches);
  }

  signal(name: NodeJS.Signals): void {
    if (name === 'SIGKILL') this.#run!.expected.add(name);
    if (name === 'SIGTERM' || name === 'SIGINT') this.#run!.expected.add(0);
    this.#run!.child.kill(name);
  }

  /** Its exit status, or the signal that ended it. */
  async ended(): Promise<number | NodeJS.Signals> {
    const { child, closed } = this.#run!;
    await closed;
    return child.exitCode ?? child.signalCode!;
  }

  async kill(): Promise<void> {
    this.signal('SIGKILL');
    await this.ended();
  }

  /** End it and forget its data. Leaks are found only at an orderly exit, which a second SIGTERM would cut short. */
  async done(): Promise<void> {
    if (!isSanitized || this.#run === undefined) this.signal('SIGKILL');
    else if (!this.#run.expected.has(0)) {
      this.signal('SIGCONT');
      this.signal('SIGTERM');
    }
    await this.ended();
    rmSync(this.#directory, { recursive: true, force: true });
    directories.delete(this.#directory);
  }

  /** The daemon's time. */
  now(): number {
    return Date.now();
  }

  /** A token good for an hour. A subject that is a UUID is the investigator's id. */
  token(subject: string = randomUUID(), scope = ''): string {
    const iat = Math.floor(this.now() / 1000);
    return this.#key.sign({ iss: issuer, aud: audience, sub: subject, iat, exp: iat + 3600, ...(scope === '' ? {} : { scope }) });
  }
}
