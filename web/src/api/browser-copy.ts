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

  write(value: T): void {
    this.store.set(this.name, JSON.stringify(value));
  }

  remove(): void {
    this.store.remove(this.name);
  }
}
