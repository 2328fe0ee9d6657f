// Stores a reconciler's choices in the browser, and sends them one write at a time. It has the states and the page
// handling of the client's Draft, which does the same for extraction.
import type { DraftStatus, Reconciliation, Schemas, TextStore } from '@evidenced/client';
import { bodyOf } from '../api';
import { BrowserCopy } from '../form/browser-copy';
import { fingerprint, type Resolution } from './resolution';

const DEBOUNCE_MS = 600,
  RETRY_MS = 5000;

/** `bases` are the fingerprints of what the server may have: the last confirmed write, and one that was under way. */
type Unsent = { resolution: Resolution; inputEtag: string; bases: string[] };

type Options = { task: Reconciliation; stored: Resolution; inputEtag: string; store: TextStore; name: string };

export class Autosave {
  readonly task: Reconciliation;
  resolution: Resolution;
  /** Unsent choices from a closed tab, which no longer fit the task. */
  setAside: Resolution | null;
  error: unknown = null;
  claimHeld = true;
  onChange = (): void => undefined;
  readonly #inputEtag: string;
  readonly #unsent: BrowserCopy<Unsent>;
  readonly #setAside: BrowserCopy<Resolution>;
  #stored: Resolution;
  #unconfirmed: Resolution | null = null;
  #isKeptHere = true;
  #isClosed = false;
  #queue = Promise.resolve();
  #timer = 0;

  constructor({ task, stored, inputEtag, store, name }: Options) {
    this.task = task;
    this.resolution = this.#stored = stored;
    this.#inputEtag = inputEtag;
    this.#unsent = new BrowserCopy(store, name);
    this.#setAside = new BrowserCopy(store, `${name} set aside`);
    this.setAside = this.#setAside.read();
  }

  get state(): { status: DraftStatus; unsent: number; isKeptHere: boolean } {
    return { status: this.#status(), unsent: Number(this.#isDirty), isKeptHere: this.#isKeptHere };
  }

  /** Continues with what a closed tab left. Resolves to whether that has changed the server's draft. */
  async resume(): Promise<boolean> {
    const left = this.#unsent.read();
    const stored = fingerprint(this.#stored);
    if (!left) return false;
    if (fingerprint(left.resolution) === stored) {
      this.#unsent.remove();
    } else if (left.inputEtag === this.#inputEtag && left.bases.includes(stored)) {
      this.set(left.resolution);
      await this.flush();
      return !this.error;
    } else {
      this.setAside = left.resolution;
      if (this.#setAside.write(left.resolution)) this.#unsent.remove();
    }
    return false;
  }

  discardSetAside(): void {
    this.setAside = null;
    this.#setAside.remove();
  }

  set(resolution: Resolution): void {
    this.resolution = resolution;
    this.#storeInBrowser();
    this.#schedule(DEBOUNCE_MS);
    this.onChange();
  }

  /** Sends what is unsent. A failure is left in `error`. */
  flush(): Promise<void> {
    clearTimeout(this.#timer);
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

  /** Rejects unless the server has the current resolution. */
  async send(): Promise<void> {
    await this.flush();
    if (this.error) throw this.error;
  }

  wake(): void {
    void this.flush();
  }

  /** Makes a last attempt to send. What stays unsent is left for `resume`. */
  close(): Promise<void> {
    this.#isClosed = true;
    return this.flush();
  }

  get #isDirty(): boolean {
    return this.resolution !== this.#stored;
  }

  #status(): DraftStatus {
    if (this.error) return this.#unconfirmed ? 'offline' : 'refused';
    if (this.#isDirty) return 'dirty';
    return this.resolution.answers.length > 0 || this.resolution.withdrawn?.length ? 'saved' : 'idle';
  }

  #storeInBrowser(): void {
    if (!this.#isDirty) this.#unsent.remove();
    const bases = [this.#stored, this.#unconfirmed ?? this.#stored].map(fingerprint);
    this.#isKeptHere =
      !this.#isDirty || this.#unsent.write({ resolution: this.resolution, inputEtag: this.#inputEtag, bases });
  }

  #schedule(delayMs: number): void {
    clearTimeout(this.#timer);
    if (!this.#isClosed) this.#timer = setTimeout(() => this.flush(), delayMs);
  }

  async #write(): Promise<void> {
    while (this.#isDirty) {
      // A write whose response was lost must be repeated unchanged, or the next one would look stale.
      const sent = (this.#unconfirmed ??= this.resolution);
      this.#storeInBrowser();
      const fate = await this.task.autosave(sent, { patienceMs: RETRY_MS });
      if (fate.kind !== 'success' && (fate.kind !== 'refused' || fate.problem.retryable)) this.#schedule(RETRY_MS);
      else this.#unconfirmed = null;
      this.claimHeld = bodyOf<Schemas['ReconciliationDraftReceipt']>(fate).claimHeld;
      this.#stored = sent;
      this.#storeInBrowser();
    }
  }
}
