// Sends a reconciler's draft, one write at a time.
import type { Reconciliation, Schemas } from '@evidenced/client';
import { bodyOf } from '../api';
import type { Resolution } from './resolution';

const DEBOUNCE_MS = 600,
  RETRY_MS = 5000;

export class Autosave {
  error: unknown = null;
  claimHeld = true;
  onChange = (): void => undefined;
  #stored: Resolution;
  #unconfirmed: Resolution | null = null;
  #queue = Promise.resolve();
  #timer = 0;

  constructor(
    readonly task: Reconciliation,
    public resolution: Resolution,
  ) {
    this.#stored = resolution;
  }

  get isDirty(): boolean {
    return this.resolution !== this.#stored;
  }

  set(resolution: Resolution): void {
    this.resolution = resolution;
    this.#schedule(DEBOUNCE_MS);
    this.onChange();
  }

  /** Rejects unless the server has the current resolution. */
  async flush(): Promise<void> {
    await this.#enqueue();
    if (this.error) throw this.error;
  }

  #schedule(delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#enqueue(), delayMs);
  }

  #enqueue(): Promise<void> {
    return (this.#queue = this.#queue
      .then(() => this.#write())
      .then(
        () => null,
        (error: unknown) => error,
      )
      .then((error) => {
        this.error = error;
        this.onChange();
      }));
  }

  async #write(): Promise<void> {
    while (this.isDirty) {
      // A write whose response was lost must be repeated unchanged, or the next one would look stale.
      const sent = this.#unconfirmed ?? this.resolution,
        fate = await this.task.autosave(sent, { patienceMs: RETRY_MS });
      const retry = fate.kind !== 'success' && (fate.kind !== 'refused' || fate.problem.retryable);
      this.#unconfirmed = retry ? sent : null;
      if (retry) this.#schedule(RETRY_MS);
      this.claimHeld = bodyOf<Schemas['ReconciliationDraftReceipt']>(fate).claimHeld;
      this.#stored = sent;
    }
  }
}
