// Every command that the server has not confirmed. The browser's tabs share the store, and read it before each attempt.
// An entry's id is its idempotency key, so it takes effect once however many tabs send it.
import { Commands, memoryStore, pause, type Client, type Result, type TextStore } from '@evidenced/client';
import { BrowserCopy } from './browser-copy';

export type Command = {
  /** What the user did, in their words. */
  label: string;
  method?: 'post' | 'delete';
  path: string;
  /** It is stored, so it must hold no secret. */
  body?: unknown;
  project?: string;
  /** The address of the page on which it can be done again. */
  page?: string;
  /** Sent after a reload without asking. */
  resumes?: boolean;
  vote?: { stage: string; study: string };
};

export type Problem = { outcome: string; detail?: string };

type Stored = Command & {
  id: string;
  addedAt: number;
  /** `done` is stored only where it is news. `dismissed` is not listed. */
  state: 'waiting' | 'refused' | 'discarded' | 'dismissed' | 'done';
  problem?: Problem;
  /** A request may still arrive, so its receipt is looked for until then. */
  watchUntil?: number;
};

/** `unconfirmed`: it may have arrived, and this tab sends it only if the user says so. */
export type Entry = Omit<Stored, 'state'> & { state: Stored['state'] | 'unconfirmed' };
export type Sent<T> = Result<T> | { outcome: 'Discarded' | 'SavedEarlier' };

const PREFIX = 'outbox ';
const ONE_ATTEMPT = { patienceMs: -1 };
const FIRST_RETRY_MS = 250;
export const RETRY_MS = 5000;
/** Longer than a proxy's usual timeout and the server's deadline together. */
export const WATCH_MS = 5 * 60_000;

const problemIn = ({ outcome, detail }: Problem): Problem => ({ outcome, detail });
const retryAfterOf = (result: Result<unknown>) => ('retryAfterMs' in result ? result.retryAfterMs : null);
const isLost = ({ outcome }: Problem) => outcome === 'Unanswered' || outcome === 'OutcomeUnknown';

export class Outbox {
  readonly #store: TextStore;
  readonly #sending = new Map<string, { path: string; stop: AbortController; sent: Promise<unknown> }>();

  constructor(
    readonly client: Client,
    /** `onSettled` is for the commands that no page waits for. */
    readonly events: { onChange: () => void; onSettled: (command: Command) => void },
  ) {
    this.#store = client.personalStore;
  }

  /** Oldest first. */
  list(): Entry[] {
    const isPaused = ({ id, state, resumes }: Stored) => state === 'waiting' && !resumes && !this.#sending.has(id);
    return this.#all()
      .filter(({ state }) => state !== 'dismissed')
      .map((entry) => (isPaused(entry) ? { ...entry, state: 'unconfirmed' } : entry));
  }

  /** Whether the same request is waiting or unconfirmed, in any tab. */
  has(command: Command): boolean {
    const requestOf = ({ method, path, body }: Command) => JSON.stringify([method, path, body]);
    return this.#all().some((entry) => entry.state === 'waiting' && requestOf(entry) === requestOf(command));
  }

  /** Stores the command at once, and sends it when `after` has settled, until it is done, refused or discarded. */
  add<T>(
    command: Command,
    after?: Promise<unknown>,
    id: string = crypto.randomUUID(),
  ): { id: string; sent: Promise<Sent<T>> } {
    const entry: Stored = { ...command, id, addedAt: this.#now(), state: 'waiting' };
    this.#write(entry);
    return { id, sent: this.#start<T>(entry, after) };
  }

  /** Sends an unconfirmed or refused entry under its original key. */
  send(id: string): void {
    const stored = this.#copy(id).read();
    if (this.#sending.has(id) || (stored?.state !== 'waiting' && stored?.state !== 'refused')) return;
    this.#write({ ...stored, state: 'waiting', problem: undefined, watchUntil: this.#now() + WATCH_MS });
    void this.#start(stored).then(() => this.events.onSettled(stored));
  }

  /** Stops sending in every tab. This undoes nothing: if the command has arrived, it is listed as done. */
  async discard(id: string): Promise<void> {
    const entry = this.#copy(id).read();
    if (entry?.state !== 'waiting') return;
    this.#write({ ...entry, state: 'discarded', watchUntil: this.#now() + WATCH_MS });
    this.#sending.get(id)?.stop.abort();
    await this.#confirm(entry);
  }

  /** Takes an entry that is no longer sent off the list. */
  dismiss(id: string): void {
    const entry = this.#copy(id).read();
    if (!entry || entry.state === 'waiting') return;
    if (entry.watchUntil) this.#write({ ...entry, state: 'dismissed' });
    else this.#remove(id);
  }

  /** Resumes or looks up what this tab is not sending. Entries younger than `minAgeMs` are left to their own tab. */
  async poll(minAgeMs = 0): Promise<void> {
    const idle = this.#all().filter(
      ({ id, addedAt }) => !this.#sending.has(id) && Math.abs(this.#now() - addedAt) >= minAgeMs,
    );
    await Promise.all(
      idle.map(async (entry) => {
        if (entry.state === 'waiting' && entry.resumes) this.send(entry.id);
        else if (entry.state === 'waiting' || entry.watchUntil) await this.#confirm(entry);
      }),
    );
  }

  /** Resolves when this tab has stopped sending these entries. */
  async settled(entries: Entry[]): Promise<void> {
    await Promise.all(entries.map(({ id }) => this.#sending.get(id)?.sent));
  }

  #start<T>(entry: Stored, after?: Promise<unknown>): Promise<Sent<T>> {
    const stop = new AbortController();
    // A later choice about the same thing must not be overtaken by an earlier one.
    const earlier = [...this.#sending.values()].filter(({ path }) => path === entry.path).map(({ sent }) => sent);
    const sent = Promise.allSettled([after, ...earlier])
      .then(() => this.#deliver<T>(entry, stop.signal))
      .finally(() => this.#sending.delete(entry.id));
    this.#sending.set(entry.id, { path: entry.path, stop, sent });
    return sent;
  }

  async #deliver<T>(entry: Stored, signal: AbortSignal): Promise<Sent<T>> {
    const { id, method = 'post', path, body } = entry;
    const commands = new Commands(this.client.wire, memoryStore(), () => id);
    for (let tries = 0; !signal.aborted; tries++) {
      // If another tab has settled it, it is sent only to replay its receipt.
      const maySend = this.#copy(id).read()?.state === 'waiting' || (await this.#hasReceipt(entry));
      if (maySend === false) break;
      let waitMs = Math.min(RETRY_MS, FIRST_RETRY_MS * 2 ** tries);
      if (maySend) {
        const result = await commands.sendAs<T>(method, path, JSON.stringify(body) ?? null, { ...ONE_ATTEMPT, signal });
        const end = await this.#record(entry, result);
        if (end) return end;
        waitMs = retryAfterOf(result) ?? waitMs;
      }
      await pause(this.client.wire.timers, waitMs, signal);
    }
    return { outcome: 'Discarded' };
  }

  /** Stores the result of one attempt. Null if another must follow. */
  async #record<T>(entry: Stored, result: Result<T>): Promise<Sent<T> | null> {
    if (result.outcome === 'Done') {
      const state = this.#copy(entry.id).read()?.state ?? 'done';
      if (state === 'waiting' || state === 'done') this.#remove(entry.id);
      else this.#markDone(entry);
      return result;
    }
    // The doubt is stored, because the other request may be another tab's.
    const mayHaveArrived = isLost(result) || this.#copy(entry.id).read()?.watchUntil !== undefined;
    let isRefused = !isLost(result) && result.outcome !== 'Unauthenticated' && retryAfterOf(result) === null;
    // Only a 409 comes after the server has looked for an earlier attempt's receipt.
    if (isRefused && mayHaveArrived && 'status' in result && result.status !== 409) {
      const hasReceipt = await this.#hasReceipt(entry);
      if (hasReceipt) {
        this.#markDone(entry);
        return { outcome: 'SavedEarlier' };
      }
      isRefused = hasReceipt === false;
    }
    if (this.#copy(entry.id).read()?.state === 'waiting') {
      const watchUntil = mayHaveArrived ? this.#now() + WATCH_MS : undefined;
      this.#write({ ...entry, state: isRefused ? 'refused' : 'waiting', problem: problemIn(result), watchUntil });
    }
    return isRefused ? result : null;
  }

  async #confirm(entry: Stored): Promise<void> {
    const askedAt = this.#now();
    const hasReceipt = await this.#hasReceipt(entry);
    const current = this.#copy(entry.id).read();
    if (!current || current.state === 'done' || hasReceipt === undefined) return;
    if (hasReceipt) return this.#markDone(current);
    if (current.state === 'waiting') {
      // The server has answered the lookup, so the person is signed in again.
      if (current.problem?.outcome === 'Unauthenticated') this.#write({ ...current, problem: undefined });
      return;
    }
    if (askedAt > (current.watchUntil ?? 0)) this.#write({ ...current, watchUntil: undefined });
    if (current.state !== 'refused') this.dismiss(entry.id);
  }

  /** Undefined if the server does not say. */
  async #hasReceipt({ id: key, project }: Stored): Promise<boolean | undefined> {
    const read = await this.client.reads.get('/v1/me/receipt', { query: { key, project } }, ONE_ATTEMPT);
    return read.outcome === 'Done' ? read.value.found : undefined;
  }

  #markDone(entry: Stored): void {
    this.#write({ ...entry, state: 'done', problem: undefined, watchUntil: undefined });
    this.events.onSettled(entry);
  }

  #all(): Stored[] {
    return this.#store
      .names()
      .filter((name) => name.startsWith(PREFIX))
      .flatMap((name) => this.#copy(name.slice(PREFIX.length)).read() ?? [])
      .sort((a, b) => a.addedAt - b.addedAt);
  }

  #copy = (id: string) => new BrowserCopy<Stored>(this.#store, PREFIX + id);
  #now = () => this.client.wire.timers.wall();

  #write(entry: Stored): void {
    this.#copy(entry.id).write(entry);
    this.events.onChange();
  }

  #remove(id: string): void {
    this.#copy(id).remove();
    this.events.onChange();
  }
}
