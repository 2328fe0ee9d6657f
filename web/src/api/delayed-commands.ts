// Commands that are being retried, and those that then failed after their page was left. Only this tab knows of them.
import type { Patience } from '@evidenced/client';

class DelayedCommands {
  /** The address of each page whose command failed unseen. */
  readonly failedAt = new Set<string>();
  onChange = (): void => undefined;
  readonly #waiting = new Set<symbol>();

  get isWaiting(): boolean {
    return this.#waiting.size > 0;
  }

  async track<R extends { outcome: string }>(send: (patience: Patience) => Promise<R>): Promise<R> {
    const id = Symbol();
    const page = location.hash;
    const onWait = () => {
      this.#waiting.add(id);
      this.onChange();
    };
    let result: R | undefined;
    try {
      return (result = await send({ onWait }));
    } finally {
      if (this.#waiting.delete(id) && result?.outcome !== 'Done' && location.hash !== page) this.failedAt.add(page);
      this.onChange();
    }
  }

  dismiss(page: string): void {
    this.failedAt.delete(page);
    this.onChange();
  }
}

export const delayedCommands = new DelayedCommands();
