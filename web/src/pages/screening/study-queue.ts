// The study on screen, the next ones claimed and loaded ahead, and the way back through the votes of this visit.
import type { Claim, Schemas, VoteInput } from '@evidenced/client';
import { Failure, ok, problemOf, type ProjectApi } from '../../api/project-api';
import type { Entered } from '../../components/votes/ballot';
import type { PickedList } from './picked-list';
import { choiceOf, type Decision, type VoteChoice } from '../../rules/vote';
import { outbox } from '../../api/commands';
import { castVote, dropVote, recallVote, unsentVotes } from '../../api/votes';
import type { Hold } from '../../rules/keystrokes';

export type QueuedStudy = {
  record: Schemas['StudyView'];
  /** The note of an earlier skip, or what was entered for a vote that was undone. */
  initial?: Entered;
  /** Why a vote would be refused, if claiming the study for display failed. */
  unavailable?: string;
  /** Its vote was undone too late to be no rating. */
  staysRated?: boolean;
  /** As they were loaded with the record. They are read again if the study is shown a second time. */
  tags?: Schemas['TagView'][];
  claim: Claim | null;
  /** The last request about the claim. The next waits for it, so that they arrive in order. */
  turn: Promise<unknown>;
};

/** `revert` undoes it on the server, and resolves to whether a vote stays rated. */
export type Step = {
  study: QueuedStudy;
  choice: VoteChoice | 'skip' | 'notRetrieved';
  entered?: Entered;
  hold?: Hold;
  /** The server did not save it. The banner says why. */
  isRefused?: boolean;
  revert: () => Promise<boolean | void>;
};

const AHEAD = 3;
const MAX_EXCEPTIONS = 100;
const CLAIM_PATIENCE_MS = 5000;
const TAKEN = 'Your colleagues have taken this study meanwhile, so it needs no vote from you.';

export class StudyQueue {
  current?: QueuedStudy;
  /** Set when there is no study to screen: the reason, or the claim on a form that comes first. */
  end?: Schemas['NextReceipt'];
  error?: unknown;
  readonly steps: Step[] = [];
  readonly #ahead: QueuedStudy[] = [];
  /** Set while skipped studies are offered: those that were skipped again. */
  #skippedAgain?: string[];
  /** Studies are loaded by one request at a time, or two could bring the same. */
  #isAdvancing = false;
  #isFilling = false;
  #isExhausted = false;
  #isClosed = false;

  constructor(
    readonly api: ProjectApi,
    readonly stage: Schemas['StageView'],
    readonly onChange: () => void,
    /** Supplies the studies in place of the stage's own order. */
    readonly list?: PickedList,
  ) {}

  load({ includeSkipped = false } = {}): void {
    if (includeSkipped) this.#skippedAgain = [];
    this.end = this.error = undefined;
    this.#isExhausted = false;
    this.onChange();
    void this.#fill();
  }

  decide(study: QueuedStudy, body: Decision, hold?: Hold): void {
    this.#send(study, choiceOf(body), { kind: 'decision', body }, hold);
  }

  skip(study: QueuedStudy, notes?: string, hold?: Hold): void {
    this.#skippedAgain?.push(study.record.id);
    this.#send(study, 'skip', { kind: 'skip', body: { notes } }, hold);
  }

  /** Moves on from a study that has just been recorded as not retrieved. */
  passNotRetrieved(study: QueuedStudy): void {
    if (study !== this.current) return;
    const request = { status: study.record.retrieval ?? 'sought', baseStatus: 'notRetrieved' } as const;
    const revert = async () =>
      void (await this.api.post('/studies/{study}/retrieval', { study: study.record.id }, request));
    this.steps.push({ study: this.#leave(study), choice: 'notRetrieved', entered: study.initial, revert });
    this.pass();
  }

  /** Moves on from a study that is unavailable. */
  pass(): void {
    this.current = undefined;
    this.#advance();
  }

  isLastHeld(): boolean {
    return Boolean(this.steps.at(-1)?.hold?.isActive);
  }

  /** Reverts the last step, and shows its study again. */
  async undo(): Promise<void> {
    const step = this.steps.at(-1);
    if (!step) throw new Error('There is nothing to undo. Earlier votes can be changed under My votes.');
    if (step.hold?.isActive) return step.hold.cancel!();
    if (await step.revert()) step.study = { ...step.study, staysRated: true };
    this.#returnTo(step);
  }

  #returnTo(step: Step): void {
    if (!this.steps.includes(step)) return;
    this.steps.splice(this.steps.indexOf(step), 1);
    if (step.hold) step.hold.cancel = undefined;
    if (this.#isClosed) return;
    if (this.current) this.#ahead.unshift({ ...this.#leave(this.current), tags: undefined });
    this.end = this.error = undefined;
    this.#show({ ...step.study, tags: undefined, initial: step.entered });
    this.onChange();
  }

  /** The study on screen stays claimed for the stage's grace period. The others are released. */
  close(): void {
    this.#isClosed = true;
    if (this.current) this.#leave(this.current, true);
    for (const study of this.#ahead.splice(0)) this.#leave(study);
    this.current = undefined;
  }

  #path({ record }: QueuedStudy) {
    return { project: this.api.project, stage: this.stage.id, study: record.id };
  }

  #send(study: QueuedStudy, choice: Step['choice'], vote: Pick<VoteInput, 'kind' | 'body'>, hold?: Hold): void {
    // A second key press can come before the page has been drawn again.
    if (study !== this.current) return;
    const input = { ...this.#path(study), title: study.record.title, ...vote } as VoteInput;
    const turn = study.turn.then(() => study.claim?.stop());
    const added = castVote(input, { after: Promise.all([turn, hold?.ended]), isInRun: this.#ahead.length > 0 });
    const step: Step = { study, choice, entered: vote.body, hold, revert: () => this.#withdraw(study, added) };
    void added.sent.then(({ outcome }) => {
      step.isRefused = !['Done', 'SavedEarlier', 'Discarded'].includes(outcome);
      if (step.isRefused) this.onChange();
    });
    if (hold)
      hold.cancel = () => {
        dropVote(added);
        this.#returnTo(step);
      };
    this.steps.push(step);
    this.pass();
  }

  async #withdraw(study: QueuedStudy, vote: ReturnType<typeof castVote>): Promise<boolean> {
    const baseDecision = await recallVote(vote);
    if (!baseDecision) return false;
    const path = '/stages/{stage}/studies/{study}/decision/withdraw';
    return Boolean((await this.api.post(path, this.#path(study), { baseDecision })).staysRated);
  }

  #advance(): void {
    const next = this.#ahead.shift();
    if (next) this.#show(next);
    this.onChange();
    void this.#fill();
  }

  /** A claim ahead gives way to colleagues, so the study is claimed properly when it appears. */
  #show(queued: QueuedStudy): void {
    const study: QueuedStudy = (this.current = { ...queued, unavailable: undefined });
    const loadsAhead = !this.#isFilling && this.#wantsMore();
    this.#isAdvancing ||= loadsAhead;
    study.turn = queued.turn
      .then(async () => await (loadsAhead ? this.#claimAndLoad(study) : this.#claim(study)))
      .then((result) => {
        study.claim = result.claim;
        if (!('status' in result && 'detail' in result) || result.retryAfterMs !== null) return;
        if (queued.claim?.view.ahead && 'reason' in result && result.reason === 'notAssigned') {
          this.#dropOutsidePilot(study);
          return queued.claim.leave();
        }
        const isTaken = result.outcome === 'AtCapacity' || result.outcome === 'EnoughReviewers';
        study.unavailable = isTaken ? TAKEN : new Failure(result).message;
        this.onChange();
        return queued.claim?.leave();
      })
      .catch(() => null);
  }

  /** A pilot has begun since `study` was loaded ahead, so those that were loaded with it are outdated too. */
  #dropOutsidePilot(study: QueuedStudy): void {
    for (const outdated of this.#ahead.splice(0)) this.#leave(outdated);
    this.#isExhausted = false;
    if (study === this.current) this.pass();
    else void this.#fill();
  }

  #claim(study: QueuedStudy) {
    return this.api.client.claims.open(this.#path(study), { patienceMs: CLAIM_PATIENCE_MS });
  }

  async #claimAndLoad(study: QueuedStudy) {
    const options = { ...this.#nextOptions(), patienceMs: CLAIM_PATIENCE_MS };
    try {
      const result = await this.api.client.claims.advance(this.#path(study), options);
      if (result.next) this.#add(result.next.study, result.next.claim);
      return result;
    } finally {
      this.#isAdvancing = false;
      void this.#fill();
    }
  }

  #leave(study: QueuedStudy, suspend = false): QueuedStudy {
    return { ...study, turn: study.turn.then(() => study.claim?.leave(suspend)).catch(() => null) };
  }

  #wantsMore(): boolean {
    if (this.#isClosed || this.#isAdvancing) return false;
    // A claim by id does not give way to colleagues, so none is taken ahead.
    if (this.list) return !this.current && !this.error && !this.list.isFinished;
    if (!this.current) return !this.end && !this.error;
    // Where the stage has a form too, what comes next depends on the vote.
    return !this.stage.formId && !this.#isExhausted && this.#ahead.length < AHEAD;
  }

  async #fill(): Promise<void> {
    if (this.#isFilling || !this.#wantsMore()) return;
    this.#isFilling = true;
    while (this.#wantsMore()) {
      try {
        await this.#fetch(this.current !== undefined);
      } catch (error) {
        // Loading ahead is tried again at the next vote. Only a reviewer who is waiting needs to know.
        if (!this.current) this.error = error;
        break;
      }
    }
    this.#isFilling = false;
    this.onChange();
  }

  #loadedIds(): string[] {
    return [this.current ?? [], this.#ahead].flat().map(({ record }) => record.id);
  }

  #nextOptions() {
    const unsent = unsentVotes(this.stage.id).map(({ vote }) => vote!.study);
    const except = [...this.#loadedIds(), ...unsent, ...(this.#skippedAgain ?? [])];
    return { except: except.slice(0, MAX_EXCEPTIONS), includeSkipped: this.#skippedAgain !== undefined };
  }

  async #fetch(ahead: boolean): Promise<void> {
    const { client, project } = this.api;
    const { list } = this;
    const votesSent = () => outbox.settled(unsentVotes(this.stage.id));
    if (list) {
      // A held vote delays the next study only if its claim counts against a limit on unfinished studies.
      const claimAfterVotes = () => votesSent().then(() => list.claimNext());
      const picked = await (this.isLastHeld() ? list.claimNext().catch(claimAfterVotes) : claimAfterVotes());
      return picked && this.#add(picked.record, picked.claim);
    }
    if (!ahead) {
      await votesSent();
      if (this.current) return;
    }
    const { claim, receipt } = ok(
      await client.claims.next({ project, stage: this.stage.id }, { ahead, ...this.#nextOptions() }),
    );
    claim?.stop();
    if (claim?.view.kind === 'profileSlot') return this.#enqueue(claim);
    this.#isExhausted = true;
    if (ahead || this.current) return;
    // After a round of the skipped studies, ask again without them to learn what is left.
    if (!claim && this.#skippedAgain) this.#skippedAgain = undefined;
    else this.end = receipt;
  }

  async #enqueue(claim: Claim): Promise<void> {
    const { studyId: study } = claim.view;
    const record = await this.api.get('/studies/{study}', { study }, { details: true }).catch((error: unknown) => {
      if (!problemOf(error, 'NotFound')) throw error;
    });
    if (record) this.#add(record, claim);
  }

  #add(record: Schemas['StudyView'], claim: Claim): void {
    claim.stop();
    if (this.#loadedIds().includes(record.id)) return;
    const tags = this.list ? undefined : (record.tags ?? []);
    const queued = { record, tags, claim, initial: { notes: claim.view.skipNotes }, turn: Promise.resolve() };
    if (this.#isClosed) return void this.#leave(queued);
    this.#isExhausted = false;
    this.#ahead.push(queued);
    if (!this.current) this.#advance();
  }
}
