// The user's replies to the questions about one fill. The browser keeps those that hold for a whole paper or table.
import { preferenceStore } from '../../../api/storage';
import type { Doubt } from '../../../rules/printed/doubt';

export class ReplyStore {
  readonly #prefix: string;
  readonly #own = new Map<string, string>();
  /** The ids of the doubts that a reply has settled. */
  readonly used = new Set<string>();

  constructor(sha256 = '') {
    this.#prefix = `paper ${sha256} `;
  }

  readonly get = (id: string): string | undefined => {
    const reply = this.#own.get(id) ?? preferenceStore.get(this.#prefix + id) ?? undefined;
    if (reply) this.used.add(id);
    return reply;
  };

  set({ id, isRemembered }: Doubt, reply: string): void {
    this.#own.set(id, reply);
    if (isRemembered) preferenceStore.set(this.#prefix + id, reply);
  }

  forgetUsed(): void {
    for (const id of this.used) preferenceStore.remove(this.#prefix + id);
    this.used.clear();
    this.#own.clear();
  }
}
