// Editing one reconciliation task: every write carries the bases of the comparison that the reconciler saw.
import { attempt, type Fate, type Patience } from './attempts.js';
import type { Commands, Result } from './commands.js';
import type { Schemas } from './types.js';
import { pathOf, type Wire } from './wire.js';

const TASK = '/v1/projects/{project}/studies/{study}/forms/{form}/task';
type Resolution = Schemas['ReconcileRequest']['resolution'];
type Receipt = Promise<Result<Schemas['TaskReceipt']>>;
type Completion = { completeAnyway?: boolean; checked?: string[]; leaveUnchecked?: boolean };

/** Await each call before making the next. */
export class Reconciliation {
  readonly #client: { wire: Wire; commands: Commands };
  readonly #path: { project: string; study: string; form: string };
  readonly #bases: Omit<Schemas['ReconcileRequest'], 'resolution'>;

  /** `comparison` is read after starting the task. */
  constructor(client: { wire: Wire; commands: Commands }, project: string, comparison: Schemas['ComparisonView']) {
    const { task, inputEtag, draftEtag } = comparison;
    this.#client = client;
    this.#path = { project, study: task.studyId, form: task.formId };
    this.#bases = { generation: task.generation, inputEtag, draftEtag, baseGold: task.goldId, baseVersion: task.versionId };
  }

  /** Start the caller's next task of a form. A long search takes several commands; `task` is null only when none is left. */
  static async next(client: { commands: Commands }, path: { project: string; form: string }, patience: Patience = {}): Receipt {
    let query: { resume?: string } = {};
    for (;;) {
      const result = await client.commands.send('post', '/v1/projects/{project}/forms/{form}/tasks/next', { path, query }, patience);
      if (result.outcome !== 'Done' || !result.receipt.resume) return result;
      query = { resume: result.receipt.resume };
    }
  }

  /**
   * Store the draft and renew the claim; null discards the draft. If it goes unanswered, repeat it unchanged.
   * `checked` are the digests that the caller has confirmed so far.
   */
  async autosave(resolution: Resolution | null, { checked, ...patience }: Patience & { checked?: string[] } = {}): Promise<Fate> {
    const { generation, draftEtag, baseVersion } = this.#bases;
    const fate = await attempt(this.#client.wire, {
      method: 'PUT', path: pathOf(`${TASK}/draft`, this.#path), headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify({ generation, draftEtag, baseVersion, resolution, ...(checked?.length && { checked }) }),
    }, patience);
    if (fate.kind === 'success') this.#bases.draftEtag = (fate.answer.json as Schemas['ReconciliationDraftReceipt']).draftEtag;
    return fate;
  }

  async save(resolution: Resolution): Receipt {
    const result = await this.#client.commands.send('post', `${TASK}/save`, { path: this.#path, body: { ...this.#bases, resolution } }, this.#intent);
    if (result.outcome === 'Done') Object.assign(this.#bases, { baseVersion: result.receipt.task?.versionId, draftEtag: result.receipt.draftEtag });
    return result;
  }

  complete(resolution: Resolution, { completeAnyway = false, checked, leaveUnchecked, ...patience }: Patience & Completion = {}): Receipt {
    const checks = { ...(checked && { checked }), ...(leaveUnchecked && { leaveUnchecked }) };
    return this.#client.commands.send('post', `${TASK}/complete`, { path: this.#path, body: { ...this.#bases, resolution, completeAnyway, ...checks } },
      { ...patience, ...this.#intent });
  }

  /** For a front end that sends Complete through a queue of its own. */
  get bases(): Omit<Schemas['ReconcileRequest'], 'resolution'> {
    return { ...this.#bases };
  }

  get #intent(): { intent: string } {
    return { intent: `reconcile ${this.#path.study} ${this.#path.form}` };
  }
}
