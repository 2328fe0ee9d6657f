// The studies of a filtered list that lack the reviewer's vote. Each is claimed by its id, so it counts as hand-picked.
import type { Claim } from '@evidenced/client';
import { ok, type ProjectApi } from '../../api/project-api';
import type { Filters, Study } from '../../components/study/filters';
import { completePage } from '../../components/study/result-pages';

const PAGE = 20;
const NEEDS_NO_VOTE = 'Already decided, or taken by colleagues';
/** By outcome or reason: the refusals that concern one study. Any other stops the list. */
const PASSED_OVER: Record<string, string> = {
  EnoughReviewers: NEEDS_NO_VOTE,
  AtCapacity: NEEDS_NO_VOTE,
  reviewedTheStudy: NEEDS_NO_VOTE,
  StepLocked: 'No longer in this stage',
  NotFound: 'No longer in this stage',
  notAssigned: 'Not in an open batch',
};

export class PickedList {
  /** How many studies could not be offered, by cause. */
  readonly passedOver = new Map<string, number>();
  total?: number;
  #waiting: Study[] = [];
  /** Null after the last page. */
  #cursor?: string | null;

  constructor(
    readonly api: ProjectApi,
    readonly stage: string,
    readonly filters: Filters,
  ) {}

  get isFinished(): boolean {
    return this.#cursor === null && this.#waiting.length === 0;
  }

  /** Tries the next study. Without a result, or after a failure, it can be called again. */
  async claimNext(): Promise<{ record: Study; claim: Claim } | undefined> {
    if (this.#waiting.length === 0 && !this.isFinished) await this.#readPage();
    const [record] = this.#waiting;
    if (!record) return undefined;
    const result = await this.api.client.claims.open({
      project: this.api.project,
      stage: this.stage,
      study: record.id,
    });
    const refusal = PASSED_OVER[result.outcome === 'Refused' ? String(result.reason) : result.outcome];
    const claim = refusal ? null : ok(result).claim;
    this.#waiting.shift();
    if (claim?.view.kind === 'profileSlot') return { record, claim };
    const cause = refusal ?? NEEDS_NO_VOTE;
    this.passedOver.set(cause, (this.passedOver.get(cause) ?? 0) + 1);
    await claim?.leave();
    return undefined;
  }

  async #readPage(): Promise<void> {
    const unvoted = { ...this.filters, stage: this.stage, vote: this.filters['vote'] === 'second' ? 'second' : 'none' };
    const page = await completePage(this.api, unvoted, { limit: PAGE, cursor: this.#cursor ?? undefined });
    this.total ??= page.total;
    this.#waiting = page.items;
    this.#cursor = page.next ?? null;
  }
}
