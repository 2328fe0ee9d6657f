// The current cell of a form's tables, and the last fill of several cells, which can be undone.
import type { Quote } from '../../../rules/quote';
import type { Excerpt } from '../../viewer/printed-numbers';
import { contentOf, keyOf, placeOf, type Edit, type Node } from '../../../rules/tree';
import type { LiveForm } from '../use-form';
import { editsFor, isNumeric, numericValue, saysNotReported, unreportedList, type Entry, type Row } from './cells';
import { distribute, PasteError } from './paste';

/** `rows` are all rows of the cell's table. */
export type CellPosition = { rows: Row[]; row: Row; node: Node };
/** A cell keeps its position up to date for as long as it is shown. */
export type CellHandle = { position: CellPosition; element: HTMLElement | null };

type Fill = { summary: string; edits: Edit[]; previous: Edit[] };
type FillOptions = {
  quotes?: Quote[];
  /** What the first cell had before the text was typed into it. */
  replaced?: Edit;
};

export const CURSOR_TOPIC = '[cursor]';

export class Cursor {
  cell?: CellHandle;
  problem?: string;
  lastFill?: Fill;

  constructor(readonly form: LiveForm) {}

  moveTo(cell: CellHandle | undefined): void {
    this.cell = cell;
    this.form.notify(CURSOR_TOPIC);
  }

  /** Any other edit ends the offer to undo, which could otherwise overwrite it. */
  forgetFill(): void {
    const edits = this.lastFill?.edits ?? [];
    this.lastFill = this.problem = undefined;
    edits.forEach((edit) => this.form.notify(keyOf(edit)));
  }

  wasFilled(key: string): boolean {
    return this.lastFill?.edits.some((edit) => keyOf(edit) === key) ?? false;
  }

  /** Fills cells from `position` on, or none and sets `problem`. Returns the key of the last cell filled. */
  fill(
    position: CellPosition,
    { text, numberProblem }: Excerpt,
    { quotes, replaced }: FillOptions = {},
  ): string | undefined {
    try {
      if (numberProblem) throw new PasteError(numberProblem);
      return this.write(this.#entries(position, text, quotes), replaced);
    } catch (error) {
      if (!(error instanceof PasteError)) throw error;
      this.problem = `Nothing was filled in. ${error.message}`;
      this.form.notify(CURSOR_TOPIC);
      return undefined;
    }
  }

  /** Enters at least one value as one step that can be undone. Returns the key of the last cell. */
  write(rows: [Row, Entry[]][], replaced?: Edit): string {
    const { tree } = this.form;
    const entries = rows.flatMap(([, inRow]) => inRow);
    const edits = rows.flatMap(([row, inRow]) => editsFor(tree, row, inRow));
    const previous = edits.map(({ question, path }) =>
      replaced && keyOf(replaced) === keyOf({ question, path })
        ? replaced
        : { ...tree.answerAt({ question, path }), question, path },
    );
    const values = entries.map(({ node, value }) => `${node.question.label} ${String(value ?? 'empty')}`);
    this.form.apply(edits);
    this.lastFill = { summary: rows.length > 1 ? `${entries.length} cells` : values.join(', '), edits, previous };
    return keyOf(placeOf(entries.at(-1)!.node));
  }

  /** Discarding a draft or restoring a copy replaces answers without an edit. */
  get canUndo(): boolean {
    const isIntact = (edit: Edit) =>
      contentOf(edit.value === undefined ? undefined : edit) === contentOf(this.form.tree.answerAt(edit));
    return this.lastFill?.edits.every(isIntact) ?? false;
  }

  undo(): void {
    if (this.canUndo) this.form.undo([...this.lastFill!.previous].reverse());
  }

  #entries({ rows, row: first, node: start }: CellPosition, text: string, quotes?: Quote[]): [Row, Entry[]][] {
    const below = rows.slice(rows.indexOf(first));
    const numbers = below.map(({ nodes }) => nodes.filter(({ question }) => isNumeric(question)));
    const columns = numbers.map((nodes) => nodes.map(({ question }) => question));
    return distribute(text, columns, start.question).map((texts, index) => {
      const row = below[index]!;
      const entries = [...texts].map(([column, entered]): Entry => {
        const node = numbers[index]![column]!;
        if (saysNotReported(entered) && !unreportedList(row, node.question))
          throw new PasteError('This form cannot store “not reported”. Leave the cell empty.');
        const value = numericValue(node.question, entered);
        return { node, value, notes: node.answer?.notes, quotes: quotes ?? node.answer?.quotes };
      });
      return [row, entries];
    });
  }
}
