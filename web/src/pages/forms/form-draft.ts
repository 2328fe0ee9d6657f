// A form under construction. The server stores only valid definitions, so the browser stores each edit until then.
import type { Patience, Schemas } from '@evidenced/client';
import { BRIEFLY, type ProjectApi } from '../../api/project-api';
import { EditCopy } from '../../api/edit-copy';
import { FormTree, type Question } from '../../rules/tree';
import { inOrder, withFinalIds } from './edit';
import { withStoredOutcomes } from './outcomes';

const MAX_UNDO_STEPS = 100;

/** The server has no empty forms, so this question stands in until the first save. */
export const PLACEHOLDER: Question = { id: 'builder:placeholder', label: 'No questions yet', kind: 'text' };

/** `base` is the server's draft that the edits started from, as JSON. */
type Unsent = { base: string; questions: Question[] };

export const unsentEdits = (api: ProjectApi, form: string): EditCopy<Unsent> =>
  new EditCopy(api.client.personalStore, `form ${form}`);

async function readForm(api: ProjectApi, form: string, patience?: Patience) {
  const view = await api.get('/forms/{form}', { form }, undefined, patience);
  const published = await api.questions(form, view.publishedVersion ?? 0);
  return { view, published, stored: view.draft ?? published };
}

export class FormDraft {
  view: Schemas['FormView'];
  published: Question[];
  questions: Question[];
  hasUnsent: boolean;
  onChange = (): void => undefined;
  readonly #copy: EditCopy<Unsent>;
  #stored: Question[];
  #base: string;
  #history: Question[][] = [];
  #lastStep?: string;

  private constructor(
    readonly api: ProjectApi,
    { view, published, stored }: Awaited<ReturnType<typeof readForm>>,
  ) {
    this.view = view;
    this.published = published;
    this.#stored = stored;
    this.#copy = unsentEdits(api, view.id);
    const unsent = this.#copy.read();
    this.questions = unsent?.questions ?? inOrder(new FormTree(stored, [])).filter(({ id }) => id !== PLACEHOLDER.id);
    this.#base = unsent?.base ?? JSON.stringify(stored);
    this.hasUnsent = unsent !== null;
    this.#followOutcomes();
  }

  static async open(api: ProjectApi, form: string): Promise<FormDraft> {
    return new FormDraft(api, await readForm(api, form));
  }

  /** Somebody has saved another draft since these edits began. */
  get isOvertaken(): boolean {
    return this.#base !== JSON.stringify(this.#stored);
  }

  get isPublished(): boolean {
    return !this.hasUnsent && this.view.publishedVersion !== null && this.#base === JSON.stringify(this.published);
  }

  get canUndo(): boolean {
    return this.#history.length > 0;
  }

  /** Successive edits with the same `step`, such as the keys typed into one box, are undone together. */
  edit(questions: Question[], step?: string): void {
    if (questions === this.questions) return;
    if (!step || step !== this.#lastStep) this.#history = [...this.#history.slice(-MAX_UNDO_STEPS), this.questions];
    this.#lastStep = step;
    this.#set(questions);
  }

  undo(): void {
    this.#lastStep = undefined;
    this.#set(this.#history.pop() ?? this.questions);
  }

  /** After `isOvertaken`. Undo brings back one's own edits. */
  settle(choice: 'mine' | 'theirs'): void {
    this.#base = JSON.stringify(this.#stored);
    if (choice === 'theirs') this.edit(this.#stored);
    else this.#set(this.questions);
  }

  /** Rejects unless the server would accept these questions. */
  async check(questions: Question[]): Promise<void> {
    const form = this.view.id;
    const { version } = await this.api.get('/forms/{form}', { form });
    await this.api.post('/forms/{form}/draft', { form }, { baseVersion: version, questions, dryRun: true });
  }

  /** The questions as the server gets them. */
  async final(): Promise<Question[]> {
    const { id: form, versionIds = [] } = this.view;
    const earlier = [...this.#stored];
    for (const version of versionIds)
      earlier.push(...(await this.api.get('/forms/{form}/versions/{version}', { form, version })).questions);
    return withFinalIds(this.questions, earlier);
  }

  /** Stores the draft on the server, where other administrators see it. The questions must not be edited meanwhile. */
  async save(): Promise<void> {
    if (this.questions.length === 0) throw new Error('Add a question first.');
    await this.#refresh(BRIEFLY);
    if (this.isOvertaken) throw new Error('Choose which version of the form to continue with.');
    if (!this.hasUnsent) return;
    const { id: form, version: baseVersion } = this.view;
    await this.api.post('/forms/{form}/draft', { form }, { baseVersion, questions: await this.final() });
    await this.#refresh();
    this.questions = this.#stored;
    this.#base = JSON.stringify(this.#stored);
    this.#history = [];
    this.#lastStep = undefined;
    this.hasUnsent = false;
    this.#copy.remove();
    this.onChange();
  }

  async #refresh(patience?: Patience): Promise<void> {
    ({
      view: this.view,
      published: this.published,
      stored: this.#stored,
    } = await readForm(this.api, this.view.id, patience));
    this.#followOutcomes();
    this.onChange();
  }

  /** A list that was saved in the Protocol is no conflict, and “Replace theirs with mine” must not undo it. */
  #followOutcomes(): void {
    const base: Question[] = JSON.parse(this.#base);
    const follow = (questions: Question[]) => withStoredOutcomes(questions, base, this.#stored);
    const followed = JSON.stringify(follow(base));
    if (followed === this.#base || follow(this.questions) === this.questions) return;
    this.#base = followed;
    this.questions = follow(this.questions);
    this.#history = this.#history.map(follow);
  }

  #set(questions: Question[]): void {
    this.questions = questions;
    this.hasUnsent = true;
    this.#copy.write({ base: this.#base, questions });
    this.onChange();
  }
}
