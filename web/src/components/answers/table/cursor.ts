// The current cell or number box of a form, and its last fill: the question, the refusal or what can be undone.
import type { Passage } from '../../../rules/passage';
import { OpenDoubt, Refusal, type Doubt } from '../../../rules/printed/doubt';
import type { Excerpt } from '../../../rules/printed/excerpt';
import { fillOf, type Fill, type Filled } from '../../../rules/printed/fill';
import { mergeQuotes, withPassage, type Quote } from '../../../rules/quote';
import { contentOf, keyOf, type Edit, type Node } from '../../../rules/tree';
import { ReplyStore } from '../fill/replies';
import type { Target } from '../fill/targets';
import type { LiveForm } from '../use-form';
import type { Row } from './cells';

/** `rows` are all rows of the cell's table. */
export type CellPosition = { rows: Row[]; row: Row; node: Node };
/** A cell keeps its position up to date for as long as it is shown. */
export type CellHandle = { position: CellPosition; element: HTMLElement | null };

/** Where numbers can be filled in. */
export type Box = {
  target: () => Target;
  /** Focuses the box after `last`, or else this one. */
  focus: (last?: Filled) => void;
};

export type FillRequest = {
  box: Box;
  excerpt: Excerpt;
  passage?: Passage;
  /** What the box had before the text was typed into it. */
  replaced?: Edit;
  onFilled?: (last: Filled) => void;
};

type Attempt = FillRequest & { replies: ReplyStore; doubt?: Doubt; problem?: string };
/** `edits` are by key, because each cell looks itself up. Of several edits to one answer, the last counts. */
type LastFill = { summary: string; warnings: string[]; edits: Map<string, Edit>; previous: Edit[] };

export const CURSOR_TOPIC = '[cursor]';

const MAX_LISTED_ROWS = 3;

function summaryOf({ rows }: Target, { cells }: Fill): string {
  const filled = [...new Set(cells.map(({ row }) => row))];
  if (filled.length > MAX_LISTED_ROWS) return `${cells.length} cells`;
  const isOneTime = filled.every((index) => rows[index]!.time === rows[0]!.time);
  const lines = filled.map((index) => {
    const { label, arm, columns } = rows[index]!;
    const values = cells
      .filter(({ row }) => row === index)
      .map(({ column, text, sum }) => `${columns[column]!.label} ${text || 'empty'}${sum ? ` (${sum})` : ''}`);
    return (filled.length > 1 || index > 0 ? `${(isOneTime && arm) || label}: ` : '') + values.join(', ');
  });
  return lines.join('; ');
}

function quotesOf(passage: Passage): Quote[] {
  try {
    return withPassage([], passage);
  } catch (error) {
    throw new Refusal((error as Error).message, { cause: error });
  }
}

export class Cursor {
  cell?: CellHandle;
  box?: Box;
  attempt?: Attempt;
  lastFill?: LastFill;
  /** The quotes for whatever is entered into an answer next, such as those of a selection that filled nothing. */
  #kept?: { key: string; quotes: Quote[] };
  #reading?: Promise<Excerpt>;

  constructor(readonly form: LiveForm) {}

  moveTo(cell: CellHandle | undefined, box?: Box): void {
    if (box !== this.box) this.#kept = undefined;
    this.cell = cell;
    this.box = box;
    this.form.notify(CURSOR_TOPIC);
  }

  /** For a box that is no longer shown. */
  leave(box: Box, cell?: CellHandle): void {
    if (this.attempt?.box === box && this.attempt.doubt) this.attempt = undefined;
    if (this.box === box || (cell && this.cell === cell)) this.moveTo(undefined);
  }

  get hasKeptQuote(): boolean {
    return Boolean(this.#kept?.quotes[0]);
  }

  keepQuotes(key: string, quotes: Quote[]): void {
    this.#kept = { key, quotes };
  }

  /** The quotes for a value that is typed into the answer with this key, which had `old`. */
  takeQuotes(key: string, old: Edit['quotes'], isAdded = false): Edit['quotes'] {
    if (this.#kept?.key !== key) return old;
    const { quotes } = this.#kept;
    this.#kept = undefined;
    return isAdded ? mergeQuotes([[...(old ?? []), ...quotes]]) : quotes;
  }

  /** Any other edit ends the question and the offer to undo, which could otherwise overwrite it. */
  forgetFill(): void {
    const edits = this.lastFill?.edits;
    this.lastFill = this.attempt = this.#reading = undefined;
    edits?.forEach((_, key) => this.form.notify(key));
  }

  wasFilled(key: string): boolean {
    return this.lastFill?.edits.has(key) ?? false;
  }

  /** Fills cells from the box on, or none and leaves a doubt or a problem in `attempt`. */
  fill(request: FillRequest): void {
    this.#try({ ...request, replies: new ReplyStore(request.passage?.sha256) });
  }

  /** Waits until the paper is read. An edit or another fill in that time cancels it. */
  async fillFrom(passage: Passage, box: Box, onFilled?: FillRequest['onFilled']): Promise<void> {
    const reading = (this.#reading = passage.source!.read());
    const excerpt = await reading;
    if (this.#reading === reading) this.fill({ box, excerpt, passage, onFilled });
  }

  /** Without a choice, nothing is filled in. */
  reply(choice?: string): void {
    const { attempt } = this;
    if (!attempt?.doubt) return;
    attempt.box.focus();
    if (choice) {
      attempt.replies.set(attempt.doubt, choice);
      this.#try(attempt);
    } else {
      this.attempt = undefined;
      this.form.notify(CURSOR_TOPIC);
    }
  }

  /** Withdraws the replies that the last fill or refusal rests on, remembered ones included. */
  askAgain(): void {
    const attempt = this.attempt!;
    if (!attempt.problem) this.undo();
    attempt.replies.forgetUsed();
    this.#try(attempt);
  }

  /** Discarding a draft or restoring a copy replaces answers without an edit. */
  get canUndo(): boolean {
    const isIntact = (edit: Edit) =>
      contentOf(edit.value === undefined ? undefined : edit) === contentOf(this.form.tree.answerAt(edit));
    return this.lastFill !== undefined && [...this.lastFill.edits.values()].every(isIntact);
  }

  undo(): void {
    if (this.canUndo) this.form.prepareUndo([...this.lastFill!.previous].reverse())();
  }

  #try(attempt: Attempt): void {
    const { box, passage } = attempt;
    attempt.doubt = attempt.problem = undefined;
    let quotes: Quote[] | undefined;
    try {
      quotes = passage && quotesOf(passage);
      this.#write(attempt);
    } catch (error) {
      if (error instanceof OpenDoubt) attempt.doubt = error.doubt;
      else if (error instanceof Refusal) attempt.problem = error.message;
      else throw error;
      if (quotes) {
        this.forgetFill();
        box.focus();
        this.keepQuotes(box.target().key, quotes);
      }
    }
    this.attempt = attempt;
    this.form.notify(CURSOR_TOPIC);
  }

  #write({ box, excerpt, passage, replaced, replies, onFilled }: Attempt): void {
    const { tree } = this.form;
    const target = box.target();
    const fill = fillOf(excerpt, target.rows, replies.get);
    // Typed numbers share a quote that their box got during the typing.
    const own = replaced && tree.answerAt(replaced)?.quotes;
    const typed = JSON.stringify(own) === JSON.stringify(replaced?.quotes) ? undefined : (own ?? []);
    const edits = target.editsOf(fill, passage ? quotesOf({ ...passage, text: fill.quote }) : replaced ? typed : []);
    this.applyFill(edits, summaryOf(target, fill), fill.warnings, replaced);
    onFilled?.(fill.cells.at(-1)!);
  }

  /** Makes the edits as one fill, which the bar offers to undo. */
  applyFill(edits: Edit[], summary: string, warnings: string[], replaced?: Edit): void {
    const previous = edits.map(({ question, path }) =>
      replaced && keyOf(replaced) === keyOf({ question, path })
        ? replaced
        : { ...this.form.tree.answerAt({ question, path }), question, path },
    );
    this.form.apply(edits);
    this.#kept = undefined;
    this.lastFill = { summary, warnings, edits: new Map(edits.map((edit) => [keyOf(edit), edit])), previous };
    this.form.notify(CURSOR_TOPIC);
  }
}
