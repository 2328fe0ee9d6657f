// Browser storage that cannot fail: what it refuses stays in the tab's memory.
import type { TextStore } from '@evidenced/client';

export class FallbackStore implements TextStore {
  readonly #open: () => TextStore;
  readonly #memory = new Map<string, string>();

  /** `open` and its result may throw, as when the storage is blocked or full. */
  constructor(open: () => TextStore) {
    this.#open = open;
  }

  /** The names whose latest text would be lost with the tab. */
  get onlyInMemory(): string[] {
    return [...this.#memory.keys()];
  }

  get(name: string): string | null {
    return this.#memory.get(name) ?? this.#attempt((store) => store.get(name)) ?? null;
  }

  set(name: string, text: string): void {
    this.#memory.set(name, text);
    this.#persist(name, text);
  }

  remove(name: string): void {
    this.#memory.delete(name);
    this.#attempt((store) => store.remove(name));
    // Input that has moved to another name needs the space that its old name took.
    for (const [waiting, text] of this.#memory) this.#persist(waiting, text);
  }

  names(): string[] {
    return [...new Set([...(this.#attempt((store) => store.names()) ?? []), ...this.#memory.keys()])];
  }

  #persist(name: string, text: string): void {
    this.#attempt((store) => {
      store.set(name, text);
      this.#memory.delete(name);
    });
  }

  #attempt<T>(use: (store: TextStore) => T): T | undefined {
    try {
      return use(this.#open());
    } catch {
      return undefined;
    }
  }
}
