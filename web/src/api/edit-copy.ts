// An editor's unsent text. Each editor writes under a name of its own, so two tabs never replace each other's text.
import type { TextStore } from '@evidenced/client';
import { BrowserCopy } from './browser-copy';
import { isWorkAtRisk, tabStore } from './storage';

export class EditCopy<T> {
  readonly #own: BrowserCopy<T>;
  readonly #earlier?: BrowserCopy<T>;
  readonly #earlierText?: string | null;

  /** Continues this tab's last copy, or else another tab's. */
  constructor(
    readonly store: TextStore,
    readonly name: string,
  ) {
    const copies = store.names().filter((stored) => stored.startsWith(`${name}#`));
    const earlier = copies.find((stored) => stored === tabStore.get(name)) ?? copies[0];
    if (earlier) {
      this.#earlier = new BrowserCopy(store, earlier);
      this.#earlierText = store.get(earlier);
    }
    this.#own = new BrowserCopy(store, `${name}#${crypto.randomUUID()}`);
  }

  read(): T | null {
    return this.#own.read() ?? this.#earlier?.read() ?? null;
  }

  write(value: T): void {
    this.#own.write(value);
    tabStore.set(this.name, this.#own.name);
    if (!isWorkAtRisk()) this.#removeEarlier();
  }

  remove(): void {
    this.#own.remove();
    tabStore.remove(this.name);
    this.#removeEarlier();
  }

  /** Unless its editor has written more since. */
  #removeEarlier(): void {
    if (this.#earlier && this.store.get(this.#earlier.name) === this.#earlierText) this.#earlier.remove();
  }
}
