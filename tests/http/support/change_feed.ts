// A program that follows a project's change feed, and checks its order.
import assert from 'node:assert/strict';
import type { Reply, Schemas } from './caller.js';
import { runCommand, type ReplicaSet } from './mongodb.js';
import type { Review } from './review.js';
import { body } from './screening.js';

export type Change = Schemas['ChangeFeedItem'];

export const nameOf = ({ kind, id }: Pick<Change, 'kind' | 'id'>) => `${kind} ${id}`;

/** Holds back some commits, so that later stamps commit first. */
export async function delaySomeCommits(set: ReplicaSet): Promise<void> {
  const data = { failCommands: ['commitTransaction'], blockConnection: true, blockTimeMS: 250 };
  const failPoint = { configureFailPoint: 'failCommand', mode: { activationProbability: 0.1 }, data };
  for (const { host } of set.members) await runCommand(`mongodb://${host}/?directConnection=true`, failPoint);
}

export class Follower {
  cursor: string | undefined;
  /** The newest item of each record, by `nameOf`. */
  readonly latest = new Map<string, Change>();
  #stamp = 0n;

  constructor(readonly review: Review) {}

  path(limit = 500): string {
    return `${this.review.path}/change-feed?limit=${limit}${this.cursor === undefined ? '' : `&cursor=${this.cursor}`}`;
  }

  accept(page: Schemas['ChangeFeedPage']): void {
    assert.ok(page.items.length > 0 || !page.hasMore, 'an empty page says that it has more');
    for (const item of page.items) {
      assert.ok(BigInt(item.stamp) >= this.#stamp, `${nameOf(item)} is out of order`);
      assert.notEqual(item.stamp, this.latest.get(nameOf(item))?.stamp, `${nameOf(item)} came twice`);
      this.#stamp = BigInt(item.stamp);
      this.latest.set(nameOf(item), item);
    }
    this.cursor = page.cursor;
  }

  /** Reads until the feed has no more, and returns the new items. */
  async catchUp(limit = 500): Promise<Change[]> {
    const items: Change[] = [];
    for (let hasMore = true; hasMore;) {
      const page: Schemas['ChangeFeedPage'] = await body(this.ask(limit));
      assert.ok(page.items.length <= limit);
      this.accept(page);
      items.push(...page.items);
      ({ hasMore } = page);
    }
    return items;
  }

  ask(limit?: number): Promise<Reply> {
    return this.review.admin.get(this.path(limit));
  }

  /** Has the feed listed this change, or a later one of the same record? */
  has(change: Change): boolean {
    return BigInt(this.latest.get(nameOf(change))?.stamp ?? 0) >= BigInt(change.stamp);
  }

  /** Those of these studies whose present stamp the feed has not listed. */
  async missed(studies = this.review.studies): Promise<string[]> {
    const { admin, path } = this.review;
    const missed: string[] = [];
    for (const id of studies) {
      const { stamp } = await body(admin.get(`${path}/studies/${id}`));
      if (!this.has({ kind: 'study', id, stamp })) missed.push(id);
    }
    return missed;
  }
}
