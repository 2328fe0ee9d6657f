// A reconciler's choices: stored in the browser at once, and sent by the autosave that extraction uses too.
import {
  Autosave,
  type DraftStatus,
  type Reconciliation,
  type Schemas,
  type TextStore,
  type Timers,
} from '@evidenced/client';
import { bodyOf } from '../../api/project-api';
import { BrowserCopy } from '../../api/browser-copy';
import { fingerprint as fingerprintOf, type Resolution } from '../../rules/resolution';

const RETRY_MS = 5000;

/** `checked` are the digests that the user has confirmed. They are sent beside the resolution, which colleagues can read. */
export type Choices = Resolution & { checked?: string[] };

const fingerprint = (choices: Choices): string => fingerprintOf(choices) + (choices.checked ?? []).join();

/** `bases` are the fingerprints of what the server may have: the last confirmed write, and one that was under way. */
type Unsent = { resolution: Choices; inputEtag: string; bases: string[]; editedAt?: number };

type Options = {
  task: Reconciliation;
  stored: Choices;
  /** `stored` is the reconciler's draft, not what was last published. */
  isDraft?: boolean;
  inputEtag: string;
  store: TextStore;
  name: string;
  timers: Timers;
};

type TaskIds = { study: string; form: string };

export const storedName = ({ study, form }: TaskIds): string => `reconciliation ${study} ${form}`;
const setAsideName = (name: string) => `${name} set aside`;

/** The comparisons, of any project, with choices that only this browser has. */
export function unsentResolutions(store: TextStore): (TaskIds & Pick<Unsent, 'editedAt'>)[] {
  const found = new Map<string, TaskIds>();
  for (const name of store.names().sort()) {
    const match = /^reconciliation (\S+) (\S+)/.exec(name);
    if (match) found.set(match[0], { study: match[1]!, form: match[2]! });
  }
  return [...found].map(([name, ids]) => ({ ...ids, editedAt: new BrowserCopy<Unsent>(store, name).read()?.editedAt }));
}

export function discardUnsentResolution(store: TextStore, ids: TaskIds): void {
  store.remove(storedName(ids));
  store.remove(setAsideName(storedName(ids)));
}

export class ResolutionDraft {
  readonly task: Reconciliation;
  resolution: Choices;
  /** Unsent choices from a closed tab, which no longer fit the task. */
  setAside: Choices | null;
  error: unknown = null;
  claimHeld = true;
  /** Since the last Finalise, here or in the server's draft. */
  hasChanges: boolean;
  onChange = (): void => undefined;
  readonly #inputEtag: string;
  readonly #unsent: BrowserCopy<Unsent>;
  readonly #setAside: BrowserCopy<Choices>;
  readonly #autosave: Autosave;
  readonly #timers: Timers;
  #editedAt?: number;
  #stored: Choices;
  #unconfirmed: Choices | null = null;
  /** The server refused it, so only an edit or a flush sends again. */
  #refused: Choices | null = null;

  constructor({ task, stored, isDraft = false, inputEtag, store, name, timers }: Options) {
    this.task = task;
    this.#timers = timers;
    this.hasChanges = isDraft;
    this.resolution = this.#stored = { ...stored, inputEtag };
    this.#inputEtag = inputEtag;
    this.#unsent = new BrowserCopy(store, name);
    this.#setAside = new BrowserCopy(store, setAsideName(name));
    this.setAside = this.#setAside.read();
    this.#autosave = new Autosave({
      timers,
      isDue: () => this.#isDirty && this.resolution !== this.#refused,
      write: async () => {
        this.error = await this.#write().then(
          () => null,
          (error: unknown) => error,
        );
      },
      onSettled: () => this.onChange(),
    });
  }

  /** `isKeptHere` turns off the client's own question before closing: the console asks once for all its storage. */
  get state(): { status: DraftStatus; unsent: number; isKeptHere: boolean } {
    return { status: this.#status(), unsent: Number(this.#isDirty), isKeptHere: true };
  }

  /** Continues with what a closed tab left. Resolves to whether that has changed the server's draft. */
  async resume(): Promise<boolean> {
    const left = this.#unsent.read();
    const stored = fingerprint(this.#stored);
    if (!left) return false;
    if (fingerprint(left.resolution) === stored) {
      this.#unsent.remove();
    } else if (left.inputEtag === this.#inputEtag && left.bases.includes(stored)) {
      this.set({ inputEtag: left.inputEtag, ...left.resolution });
      await this.flush();
      return !this.error;
    } else {
      this.setAside = left.resolution;
      this.#setAside.write(left.resolution);
      this.#unsent.remove();
    }
    return false;
  }

  discardSetAside(): void {
    this.setAside = null;
    this.#setAside.remove();
  }

  set(resolution: Choices): void {
    this.resolution = resolution;
    this.hasChanges = true;
    this.#editedAt = this.#timers.wall();
    this.#storeInBrowser();
    this.#autosave.schedule();
    this.onChange();
  }

  /** Sends what is unsent. A failure is left in `error`. */
  flush(): Promise<void> {
    return this.#autosave.flush();
  }

  /** Rejects unless the server has the current resolution. */
  async send(): Promise<void> {
    await this.flush();
    if (this.error) throw this.error;
  }

  /** Deletes the server's draft and what is unsent. Read the comparison again afterwards. */
  async discard(): Promise<void> {
    // A write whose response was lost may have changed the draft's etag.
    if (this.#unconfirmed) await this.flush();
    await this.#autosave.turn(async () => {
      bodyOf(await this.task.autosave(null, { patienceMs: RETRY_MS }));
      this.#stored = this.resolution;
      this.#unconfirmed = this.error = null;
      this.#storeInBrowser();
    });
  }

  wake(): void {
    this.#autosave.backOff(0);
    void this.flush();
  }

  /** What is unsent is left for `resume`. */
  close(): void {
    this.#autosave.close();
  }

  get #isDirty(): boolean {
    return this.resolution !== this.#stored;
  }

  #status(): DraftStatus {
    if (this.error) return this.#unconfirmed ? 'offline' : 'refused';
    if (this.#isDirty) return 'dirty';
    return this.hasChanges ? 'saved' : 'idle';
  }

  #storeInBrowser(): void {
    if (!this.#isDirty) return this.#unsent.remove();
    const bases = [this.#stored, this.#unconfirmed ?? this.#stored].map(fingerprint);
    this.#unsent.write({ resolution: this.resolution, inputEtag: this.#inputEtag, bases, editedAt: this.#editedAt });
  }

  async #write(): Promise<void> {
    while (this.#isDirty) {
      // A write whose response was lost must be repeated unchanged, or the next one would look stale.
      const sent = (this.#unconfirmed ??= this.resolution);
      this.#storeInBrowser();
      const { checked, ...resolution } = sent;
      const fate = await this.task.autosave(resolution, { patienceMs: RETRY_MS, checked });
      const isRefused = fate.kind === 'refused' && !fate.problem.retryable;
      if (isRefused) this.#refused = sent;
      if (isRefused || fate.kind === 'success') this.#unconfirmed = null;
      else this.#autosave.backOff(RETRY_MS);
      this.claimHeld = bodyOf<Schemas['ReconciliationDraftReceipt']>(fate).claimHeld;
      this.#stored = sent;
      this.#storeInBrowser();
    }
  }
}
