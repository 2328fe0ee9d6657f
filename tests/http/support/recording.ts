// What a release responded in an upgrade test, so that the test can run again without that release.
// tests/fixtures/releases/README.md explains the method. The tests of a process run one at a time, and so do recordings.
import crypto, { createHash } from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import { mock } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type { Answer } from './contract.js';

/** Each result of the release, by what was asked, in the order of asking. */
export type Results = Record<string, unknown[]>;

export const RECORD_AGAIN = 'To record it, see tests/fixtures/releases/README.md.';

let current: Recording | undefined;
const makeCurrent = (recording: Recording) => (current = recording);

/** The environment that gives this build's programs the clock of the recording. Empty unless one is replayed. */
export const recordedClock: Record<string, string> = {};

/** Random values repeat for one seed. Long ones repeat a block, so that they compress. */
function seedRandomValues(seed: string): () => void {
  let count = 0;
  const block = () => createHash('sha256').update(`${seed} ${count++}`).digest();
  const uuid = () =>
    block()
      .toString('hex')
      .replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5');
  const mocks = [
    mock.method(crypto, 'randomUUID', uuid),
    mock.method(crypto, 'randomBytes', (size: number) => Buffer.alloc(size, block())),
  ];
  syncBuiltinESMExports();
  return () => {
    for (const each of mocks) each.mock.restore();
    syncBuiltinESMExports();
  };
}

export class Recording {
  readonly results: Results;
  readonly isReplay: boolean;
  /** Only then do requests go to the release. */
  isReleaseRunning = false;
  readonly #unseed: () => void;
  #lastTurn = Promise.resolve();

  /** With `results` it replays them. Until `end`, the test makes the same ids in every run. */
  constructor(seed: string, results?: Results) {
    this.results = results ?? {};
    this.isReplay = results !== undefined;
    this.#unseed = seedRandomValues(seed);
    makeCurrent(this);
  }

  end(): void {
    if (current !== this) return;
    this.#unseed();
    current = undefined;
  }

  take<T>(what: string): T {
    const result = this.results[what]?.shift();
    if (result === undefined) throw new Error(`The recording has no further result for ${what}. ${RECORD_AGAIN}`);
    return result as T;
  }

  keep<T>(what: string, result: T): T {
    (this.results[what] ??= []).push(result);
    return result;
  }

  /** Concurrent requests take turns, so that the code after them draws its random values in one order. */
  inTurn<T>(step: () => T | Promise<T>): Promise<T> {
    const result = this.#lastTurn.then(step);
    this.#lastTurn = result.catch(() => undefined).then(() => setImmediate());
    return result;
  }
}

/** Wraps whatever asks a daemon. The result must be JSON. It has no effect unless a release is recorded or replayed. */
export function recordedSync<T>(what: string, ask: () => T): T {
  if (!current?.isReleaseRunning) return ask();
  return current.isReplay ? current.take(what) : current.keep(what, ask());
}

export function recorded<T>(what: string, ask: () => Promise<T>): Promise<T> {
  const recording = current;
  if (!recording?.isReleaseRunning) return ask();
  return recording.inTurn(async () =>
    recording.isReplay ? recording.take<T>(what) : recording.keep(what, await ask()),
  );
}

/** The same for an HTTP exchange. `what` names the request, but not its body. */
export function recordedAnswer(what: () => string, ask: () => Promise<Answer>): Promise<Answer> {
  if (!current?.isReleaseRunning) return ask();
  const asJson = async () => {
    const { status, headers, text } = await ask();
    const kept: [string, string][] = [];
    headers.forEach((value, name) => name === 'date' || kept.push([name, value]));
    return { status, headers: kept, text };
  };
  return recorded(what(), asJson).then((answer) => ({ ...answer, headers: new Headers(answer.headers) }));
}
