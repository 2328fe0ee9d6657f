// Decides when unsent input is written. The owner knows what is unsent, and how to write it.
import { Alarm } from './draft/alarm.js';
import type { Timers } from './environment.js';

export type AutosaveOptions = {
  timers: Timers;
  /** The pause in typing before a write; 800 ms. */
  debounceMs?: number | undefined;
  /** The longest that continued typing delays a write; 5 s. */
  longestMs?: number | undefined;
  /** Whether there is something that a write could deliver. */
  isDue: () => boolean;
  write: () => Promise<void>;
  /** Called after each turn. */
  onSettled: () => void;
};

const DEBOUNCE_MS = 800;
const LONGEST_MS = 5_000;

/** Writes and the owner's other requests run in turns, one after another. Typing never waits for them. */
export class Autosave {
  readonly #options: AutosaveOptions;
  readonly #alarm: Alarm;
  #turns: Promise<unknown> = Promise.resolve();
  #dueSince: number | null = null;
  #notBefore = 0;
  #isClosed = false;

  constructor(options: AutosaveOptions) {
    this.#options = options;
    this.#alarm = new Alarm(options.timers, () => void this.flush());
  }

  /** Call after each edit. */
  schedule(): void {
    const { timers, isDue, debounceMs = DEBOUNCE_MS, longestMs = LONGEST_MS } = this.#options;
    if (this.#isClosed || !isDue()) {
      this.#dueSince = null;
      return this.#alarm.clear();
    }
    const now = timers.now();
    this.#dueSince ??= now;
    this.#alarm.set(Math.max(0, Math.min(debounceMs, this.#dueSince + longestMs - now), this.#notBefore - now));
  }

  turn<T>(run: () => Promise<T>): Promise<T> {
    const turn = this.#turns.then(run);
    const settle = () => {
      this.schedule();
      if (!this.#isClosed) this.#options.onSettled();
    };
    this.#turns = turn.then(settle, settle);
    return turn;
  }

  /** Writes in the next turn, without waiting for a pause. */
  flush(): Promise<void> {
    return this.turn(() => this.write());
  }

  /** Writes within the caller's turn. */
  async write(): Promise<void> {
    this.#dueSince = null;
    if (!this.#isClosed) await this.#options.write();
  }

  /** Schedules no write for this long, as after a failure. Zero ends an earlier wait. */
  backOff(ms: number): void {
    this.#notBefore = this.#options.timers.now() + ms;
  }

  close(): void {
    this.#isClosed = true;
    this.#alarm.clear();
  }
}
