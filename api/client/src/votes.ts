// Votes and skips that are sent in the background. Each is stored in the browser until the service has it, or until the
// person discards it. Its id is its `Idempotency-Key`, so it takes effect once, however many tabs send it.
import { Commands, type Result } from './commands.js';
import { memoryStore, pause, type TextStore } from './environment.js';
import type { Schemas } from './types.js';
import { pathOf, type Wire } from './wire.js';

export type VoteInput = {
  project: string;
  stage: string;
  study: string;
  /** To name the study if this is refused. */
  title?: string | null;
} & ({ kind: 'decision'; body: Schemas['DecideRequest'] } | { kind: 'skip'; body: Schemas['SkipRequest'] });

export type QueuedVote = VoteInput & {
  id: string;
  /** An attempt has failed, and it is being retried. */
  isDelayed?: boolean;
  /** The browser's storage is full, so closing the tab would lose it. */
  isInMemoryOnly?: boolean;
  /** It stays listed until `retry` succeeds or `discard` is called. */
  refusal?: { outcome: string; detail?: string };
};

type Context = { wire: Wire; store: TextStore; uuid: () => string };
type Sent = Result<Partial<Schemas['DecisionReceipt']>>;

const RETRY_MS = 5000;

export class Votes {
  readonly #context: Context;
  readonly #votes = new Map<string, QueuedVote>();
  readonly #sending = new Map<string, Promise<Sent>>();
  readonly #listeners = new Set<() => void>();
  readonly #closed = new AbortController();

  constructor(context: Context) {
    this.#context = context;
  }

  /** Store a vote at once, and send it when `after` has settled. `sent` resolves when it is done or refused. */
  add(input: VoteInput, after?: Promise<unknown>): { id: string; sent: Promise<Sent> } {
    const vote = { ...input, id: this.#context.uuid() };
    return { id: vote.id, sent: this.#start(vote, after) };
  }

  /** Take over what a closed or reloaded tab left. Refused votes are listed and not sent, unless a sign-in was missing. */
  resume(): void {
    for (const id of this.#context.store.names()) {
      const vote = this.#votes.has(id) ? null : this.#stored(id);
      if (vote?.refusal && vote.refusal.outcome !== 'Unauthenticated') this.#put(vote);
      else if (vote) void this.#start(vote);
    }
  }

  /** The votes that the service does not have yet. */
  list(project: string): QueuedVote[] {
    return [...this.#votes.values()].filter(vote => vote.project === project);
  }

  /** Resolves when everything being sent now is done or refused. */
  async settled(): Promise<void> {
    await Promise.all(this.#sending.values());
  }

  async retry(id: string): Promise<void> {
    const vote = this.#votes.get(id);
    if (vote?.refusal) await this.#start(vote);
  }

  /** Forget a refused vote. */
  discard(id: string): void {
    if (this.#votes.get(id)?.refusal) this.#remove(id);
  }

  /** Calls `listener` when `list` changes. Call the result to stop. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Stop retrying. What is unsent stays stored. */
  close(): void {
    this.#closed.abort();
  }

  #start({ refusal: _, ...vote }: QueuedVote, after?: Promise<unknown>): Promise<Sent> {
    this.#put(vote);
    const sent = Promise.allSettled([after]).then(() => this.#send(vote)).finally(() => this.#sending.delete(vote.id));
    this.#sending.set(vote.id, sent);
    return sent;
  }

  async #send(vote: QueuedVote): Promise<Sent> {
    const { wire } = this.#context, { signal } = this.#closed, { project, stage, study } = vote;
    const commands = new Commands(wire, memoryStore(), () => vote.id);
    const path = pathOf(`/v1/projects/{project}/stages/{stage}/studies/{study}/${vote.kind}`, { project, stage, study });
    const onWait = (): void => this.#show({ ...this.#votes.get(vote.id)!, isDelayed: true });
    for (;;) {
      const result: Sent = await commands.sendAs('post', path, JSON.stringify(vote.body), { signal, onWait });
      if (result.outcome === 'Done') {
        this.#remove(vote.id);
      } else if (result.outcome === 'Unanswered' || (result.outcome !== 'Unexpected' && result.retryAfterMs !== null)) {
        onWait();
        if (await pause(wire.timers, result.retryAfterMs ?? RETRY_MS, signal)) continue;
      } else {
        this.#put({ ...vote, refusal: { outcome: result.outcome, ...('detail' in result ? { detail: result.detail } : {}) } });
      }
      return result;
    }
  }

  #stored(id: string): QueuedVote | null {
    try {
      return JSON.parse(this.#context.store.get(id) ?? 'null') as QueuedVote | null;
    } catch {
      return null;
    }
  }

  #put({ isDelayed: _delayed, isInMemoryOnly: _inMemory, ...vote }: QueuedVote): void {
    try {
      this.#context.store.set(vote.id, JSON.stringify(vote));
    } catch {
      return this.#show({ ...vote, isInMemoryOnly: true });
    }
    this.#show(vote);
  }

  #show(vote: QueuedVote): void {
    this.#votes.set(vote.id, vote);
    this.#listeners.forEach(listener => listener());
  }

  #remove(id: string): void {
    this.#votes.delete(id);
    this.#context.store.remove(id);
    this.#listeners.forEach(listener => listener());
  }
}
