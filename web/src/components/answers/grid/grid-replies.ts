// The reviewer's replies to the questions about a grid's cells.
import type { Entry } from '../../../rules/grid/results';
import type { Doubt } from '../../../rules/printed/doubt';
import { ReplyStore } from '../fill/replies';

/** What a number is, such as an SD, holds for all arms and times of an outcome. Other replies hold for their cell. */
const ownId = ({ row, column, outcome, kind, statistic }: Entry, id: string) =>
  (/^(?:table|page) /.test(id) ? [id, outcome, kind, statistic] : [id, row, column]).join('\n');

export class GridReplies {
  readonly #store: ReplyStore;

  /** Pasted text has no `sha256`, and the browser keeps no reply about it. */
  constructor(readonly sha256?: string) {
    this.#store = new ReplyStore(sha256);
  }

  get hasAny(): boolean {
    return this.#store.used.size > 0;
  }

  readonly get = (entry: Entry, id: string): string | undefined =>
    this.#store.get(ownId(entry, id)) ?? this.#store.get(id);

  set(entry: Entry, doubt: Doubt, reply: string): void {
    const { id, isRemembered } = doubt;
    const kept = { id: isRemembered ? id : ownId(entry, id), isRemembered: isRemembered && this.sha256 !== undefined };
    this.#store.set({ ...doubt, ...kept }, reply);
  }

  forget(): void {
    this.#store.forgetUsed();
  }
}
