// A form that is being filled in. A key press redraws one answer, whatever the size of the form.
import type { Place } from '@evidenced/client';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { Quote } from '../../rules/quote';
import { useRedraw } from '../../ui/hooks';
import { Cursor } from './table/cursor';
import {
  elementOf,
  FormTree,
  nodeKeyOf,
  type Answer,
  type Edit,
  type Marks,
  type Question,
  type Value,
} from '../../rules/tree';

/** An undefined value withdraws the answer. */
export type Change = (
  place: Place,
  value: Value | undefined,
  notes?: string | null,
  quotes?: Quote[] | null,
  marks?: Marks | null,
) => void;

/** Where the answers are stored. */
type Source<A> = {
  read: () => A[];
  write: Change;
  /** For a source that stores many writes faster together. */
  batch?: (edit: () => void) => void;
  /** For a source where writing the earlier answers back would not undo the edits. Returns what undoes all or some. */
  writeAll?: (edits: Edit[]) => (places?: Place[]) => void;
};

/** The rows or columns of the outcome tables may have changed. */
export const TABLES_TOPIC = '[tables]';
/** A judgement of the risk of bias was made or cleared. */
export const JUDGEMENTS_TOPIC = '[judgements]';

export class LiveForm<A extends Answer = Answer> {
  /** Replaced when the asked questions may have changed, and otherwise patched. */
  tree = new FormTree([], []);
  /** The source's answers, without the patches since. */
  lastRead: A[] = [];
  /** The keys of the nodes that were edited since the last submission. */
  readonly edited = new Set<string>();
  /** By a node's key. Only an answer can store quotes, and a reviewer often quotes before she judges. */
  readonly waitingQuotes = new Map<string, Quote[]>();
  readonly cursor: Cursor = new Cursor(this);
  /** Otherwise the far tables of outcomes wait until they near the screen. */
  isDrawnWhole = false;
  readonly #listeners = new Map<string, Set<() => void>>();
  #questions: Question[] = [];
  #source!: Source<A>;
  #restore?: (places?: Place[]) => void;
  #next: 'compare' | 'keep' | 'rebuild' = 'rebuild';

  constructor(readonly redraw: () => void) {}

  /** Called on each render of the form's owner. */
  sync(questions: Question[], source: Source<A>): void {
    const next = questions === this.#questions ? this.#next : 'rebuild';
    this.#questions = questions;
    this.#source = source;
    this.#next = 'compare';
    if (next === 'keep') return;
    this.lastRead = source.read();
    if (next === 'rebuild' || !this.tree.holds(this.lastRead)) this.tree = new FormTree(questions, this.lastRead);
  }

  readonly change: Change = (place, value, notes, quotes, marks) => {
    this.cursor.forgetFill();
    this.#source.write({ question: place.question, path: place.path }, value, notes, quotes, marks);
    const measures = this.tree.questions.get(place.question)?.measures;
    // An arm's n also shows in its results.
    const isLocal = this.#next !== 'rebuild' && measures !== 'armSize';
    this.#next = isLocal && this.tree.patch(place, value, notes, quotes, marks) ? 'keep' : 'rebuild';
    this.edited.add(nodeKeyOf(place));
    this.notify(nodeKeyOf(place));
    if (elementOf(place)) this.notify(place.question);
    if (elementOf(place) || measures === 'control' || measures === 'scale') this.notify(TABLES_TOPIC);
    if (measures === 'biasDomain' || measures === 'biasOverall') this.notify(JUDGEMENTS_TOPIC);
    this.redraw();
  };

  /** Makes several edits, and redraws the whole form. */
  apply(edits: Edit[]): void {
    const { write, writeAll, batch = (edit: () => void) => edit() } = this.#source;
    this.#next = 'rebuild';
    this.cursor.forgetFill();
    this.#restore = edits.length > 0 ? writeAll?.(edits) : undefined;
    if (!writeAll && edits.length > 0)
      batch(() => {
        for (const { question, path, value, notes = null, quotes, marks } of edits)
          write({ question, path }, value, notes, quotes, marks);
      });
    for (const { question, path } of edits) this.edited.add(nodeKeyOf({ question, path }));
    this.redraw();
  }

  /** Returns what reverts the last `apply`, or only its `places`. `inverse` writes the earlier answers back. */
  prepareUndo(inverse: Edit[], places?: Place[]): () => void {
    const restore = this.#restore;
    return () => {
      restore?.(places);
      this.apply(restore ? [] : inverse);
    };
  }

  /** Resolves when every answer has its element. */
  async drawWhole(): Promise<void> {
    this.isDrawnWhole = true;
    this.notify(TABLES_TOPIC);
    // Preact renders in a microtask, which is queued by now.
    await Promise.resolve();
  }

  /** `topic` is a node's key, or a unit's id for the names of its instances. */
  subscribe(topic: string, listener: () => void): () => void {
    const listeners = this.#listeners.get(topic) ?? new Set();
    this.#listeners.set(topic, listeners.add(listener));
    return () => listeners.delete(listener);
  }

  notify(topic: string): void {
    this.#listeners.get(topic)?.forEach((listener) => listener());
  }
}

export function useForm<A extends Answer>(questions: Question[], source: Source<A>): LiveForm<A> {
  const redraw = useRedraw();
  const [form] = useState(() => new LiveForm<A>(redraw));
  form.sync(questions, source);
  return form;
}

/** Redraws the component on each change of a topic. */
export function useTopic(form: LiveForm, topic: string | undefined): void {
  const redraw = useRedraw();
  useLayoutEffect(() => (topic ? form.subscribe(topic, redraw) : undefined), [form, topic]);
}
