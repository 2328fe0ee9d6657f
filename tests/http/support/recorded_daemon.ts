// The daemon of an upgrade test, while its release is recorded or replayed. Once this build starts, it is an ordinary one.
import assert from 'node:assert/strict';
import { cpSync, existsSync, lstatSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { until } from '../locks/cluster.js';
import { Daemon } from './daemon.js';
import { confirmAccess } from './integrity.js';
import { dumpDatabase, loadDatabase } from './mongodb.js';
import { Recording, recordedClock, type Results } from './recording.js';

type Script = {
  /** How often the release was started. The data is that of its last run. */
  runs: number;
  /** When that run ended, in milliseconds since 1970. */
  endedAt: number;
  results: Results;
};

/** The folder of one test's recording. */
export class RecordingFolder {
  constructor(readonly path: string) {}

  get data(): string {
    return join(this.path, 'data');
  }

  get collections(): string {
    return join(this.path, 'collections.bson');
  }

  get script(): string {
    return join(this.path, 'script.json');
  }
}

export type Setting = {
  folder: RecordingFolder;
  seed: string;
  released: string;
  database: string;
};

type Options = Record<string, string>;

/** Sockets cannot be copied, and RocksDB's LOG describes the host. */
const isData = (path: string) => !lstatSync(path).isSocket() && !basename(path).startsWith('LOG');

/** Runs the release, and saves what it responds and stores. */
export class RecordingDaemon extends Daemon {
  readonly #setting: Setting;
  readonly #recording: Recording;
  #runs = 0;
  /** The test was ended where this build would start, because only its first half is recorded. */
  isComplete = false;

  constructor(options: Options, setting: Setting) {
    super(options);
    this.released = setting.released;
    this.#setting = setting;
    this.#recording = new Recording(setting.seed);
  }

  override async restart(environment: Options = {}, overrides: Options = {}): Promise<void> {
    this.isComplete = this.released === null;
    if (this.isComplete) throw new Error('The recording is complete.');
    await super.restart(environment, overrides);
    this.#runs++;
    this.#recording.isReleaseRunning = true;
  }

  override async ended(): Promise<number | NodeJS.Signals> {
    const status = await super.ended();
    if (this.#recording.isReleaseRunning) this.#save();
    return status;
  }

  override done(): Promise<void> {
    this.#recording.isReleaseRunning = false;
    this.#recording.end();
    return super.done();
  }

  #save(): void {
    this.#recording.isReleaseRunning = false;
    const { folder } = this.#setting;
    rmSync(folder.path, { recursive: true, force: true });
    mkdirSync(folder.path, { recursive: true });
    const script: Script = { runs: this.#runs, endedAt: Date.now(), results: this.#recording.results };
    cpSync(dirname(this.control), folder.data, { recursive: true, filter: isData });
    if (this.store !== 'embedded') dumpDatabase(this.store, this.#setting.database, folder.collections);
    writeFileSync(folder.script, JSON.stringify(script));
  }
}

/**
 * Starts no release. When the test stops it, the recorded data appears. This build then runs at the time of the
 * recording, so that its claims, links and receipts never expire.
 */
export class ReplayingDaemon extends Daemon {
  readonly #setting: Setting;
  readonly #script: Script;
  readonly #recording: Recording;
  readonly #offsetMs: number;
  #runs = 0;
  #status: 0 | NodeJS.Signals = 0;
  #hasUpgraded = false;

  constructor(options: Options, setting: Setting) {
    super({ ...options, 'max-clock-skew-ms': '0' }); // MongoDB keeps the real time
    this.released = setting.released;
    this.#setting = setting;
    this.#script = JSON.parse(readFileSync(setting.folder.script, 'utf8'));
    this.#recording = new Recording(setting.seed, this.#script.results);
    this.#offsetMs = this.#script.endedAt - Date.now();
    this.api = this.admin = 'http://release.invalid';
    recordedClock['EVIDENCED_CLOCK_OFFSET_MS'] = String(this.#offsetMs);
  }

  override async restart(environment: Options = {}, overrides: Options = {}): Promise<void> {
    if (this.released === null) {
      const isFirstStart = !this.#hasUpgraded;
      this.#hasUpgraded = true;
      this.#recording.end();
      await super.restart({ ...recordedClock, ...environment }, overrides);
      if (isFirstStart && this.store !== 'embedded') await this.#awaitChecks();
      return;
    }
    assert.ok(!this.#hasUpgraded, 'a recorded release cannot run after this build');
    this.#runs++;
    this.#recording.isReleaseRunning = true;
  }

  override signal(name: NodeJS.Signals): void {
    if (this.#hasUpgraded) super.signal(name);
    else this.#status = name === 'SIGKILL' ? name : 0;
  }

  override ended(): Promise<number | NodeJS.Signals> {
    if (this.#hasUpgraded) return super.ended();
    if (this.#recording.isReleaseRunning && this.#runs === this.#script.runs) this.#restore();
    this.#recording.isReleaseRunning = false;
    return Promise.resolve(this.#status);
  }

  override done(): Promise<void> {
    this.#recording.isReleaseRunning = false;
    this.#recording.end();
    delete recordedClock['EVIDENCED_CLOCK_OFFSET_MS'];
    return super.done();
  }

  override now(): number {
    return Date.now() + this.#offsetMs;
  }

  /** The daemon takes collections that were loaded for a restored backup, if they record their origin. */
  async #awaitChecks(): Promise<void> {
    if (!readFileSync(this.#setting.folder.collections).includes('storeOrigin')) return;
    confirmAccess(this);
    await until('the integrity checks', async () => {
      const metrics = await (await fetch(`${this.admin}/metrics`)).text();
      return /projects\{state="passed"\} [1-9]/.test(metrics) && metrics.includes('projects{state="read_only"} 0\n');
    });
  }

  #restore(): void {
    const { folder, database } = this.#setting;
    cpSync(folder.data, dirname(this.control), { recursive: true });
    if (existsSync(folder.collections)) loadDatabase(this.store, database, folder.collections);
  }
}
