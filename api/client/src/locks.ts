// Study locks. To fence a command, send it with `{ headers: { 'Lock-Token': token } }`.
import type { Patience } from './attempts.js';
import type { Commands, Result } from './commands.js';
import type { ReadResult, Reads } from './reads.js';
import type { AnyProblem, Schemas } from './types.js';

export type StudyPath = { project: string; study: string };
export type LockResult = Result<Schemas['LockReceipt']>;

const LOCK = '/v1/projects/{project}/studies/{study}/lock';

export class StudyLocks {
  readonly #commands: Commands;
  readonly #reads: Reads;
  readonly #uuid: () => string;

  constructor(commands: Commands, reads: Reads, uuid: () => string) {
    this.#commands = commands;
    this.#reads = reads;
    this.#uuid = uuid;
  }

  /** Retries with one lock id until `patienceMs` ends, so a lost response cannot leave a second lock behind. */
  acquire(path: StudyPath, options: Partial<Schemas['AcquireLockRequest']> = {}, patience: Patience = {}): Promise<LockResult> {
    return this.#commands.send('post', LOCK, { path, body: { lockId: this.#uuid(), ...options } }, patience);
  }

  renew(path: StudyPath, token: string, { ignoreRecall = false, ...patience }: Patience & { ignoreRecall?: boolean } = {}): Promise<LockResult> {
    return this.#commands.send('post', `${LOCK}/renew`, { path, body: { token, ignoreRecall } }, patience);
  }

  release(path: StudyPath, token: string, patience: Patience = {}): Promise<LockResult> {
    return this.#commands.send('post', `${LOCK}/release`, { path, body: { token } }, patience);
  }

  inspect(path: StudyPath, patience: Patience = {}): Promise<ReadResult<Schemas['LockView'], AnyProblem>> {
    return this.#reads.get(LOCK, { path }, patience);
  }
}
