// Input that the server does not have yet, stored so that it survives a closed tab.
import type { TextStore } from '@evidenced/client';

export class BrowserCopy<T> {
  constructor(
    readonly store: TextStore,
    readonly name: string,
  ) {}

  read(): T | null {
    try {
      return JSON.parse(this.store.get(this.name) ?? 'null') as T | null;
    } catch {
      return null;
    }
  }

  /** Returns false if the storage is full. */
  write(value: T): boolean {
    try {
      this.store.set(this.name, JSON.stringify(value));
      return true;
    } catch {
      return false;
    }
  }

  remove(): void {
    this.store.remove(this.name);
  }
}
