// Tables for the tests of grids: laid out like a page, and filled into a form without a browser.
import { knownIn } from '../../web/src/components/answers/grid/destinations.js';
import { planOf } from '../../web/src/components/answers/grid/plan.js';
import { findGrid } from '../../web/src/rules/grid/find.js';
import type { Grid } from '../../web/src/rules/grid/grid.js';
import { propose, type Mapping } from '../../web/src/rules/grid/mapping.js';
import { pastedGrid } from '../../web/src/rules/grid/pasted.js';
import { phrasesOf } from '../../web/src/rules/grid/phrases.js';
import { excerptsOf, type GridSource } from '../../web/src/rules/grid/source.js';
import { FormTree, type Answer, type Edit, type Question } from '../../web/src/rules/tree.js';
import { OUTCOMES } from './templates.js';

export const FORM = OUTCOMES.definition.questions as Question[];
export const listing = (label: string, outcome: NonNullable<Question['options']>[number]['outcome']) =>
  FORM.map((asked) =>
    asked.measures === 'listedOutcome'
      ? { ...asked, options: [{ id: 'o', label, outcome }, ...asked.options!] }
      : asked,
  );
/** A bar parts the cells of a line. */
export const sheet = (...lines: string[]) => pastedGrid(lines.join('\n').replaceAll('|', '\t'));
export const answersTo = (tree: FormTree, id: string) =>
  tree.inOrder().flatMap((answer) => (answer.question === id ? tree.describe(answer) : []));

/** Each character is half as wide as the font's size, and two spaces end a stretch. An empty line is half a line. */
export function printed(page: string, lineHeight = 12): GridSource {
  const stretches = [];
  let [text, baseline] = ['', 0];
  for (const line of page.replace(/^\n/, '').split('\n')) {
    baseline += line.trim() ? lineHeight : 6;
    for (const { 0: part, index } of line.matchAll(/\S+(?: \S+)*/g)) {
      const [left, right] = [5 * index, 5 * (index + part.length)];
      stretches.push({ start: text.length, text: part, left, right, baseline, size: 10 });
      text += `${part}\t`;
    }
    text = `${text.slice(0, -1)}\n`;
  }
  return {
    text,
    grid: findGrid(text, phrasesOf(text, stretches)),
    paper: {
      sha256: 'a',
      glyphs: new Map(),
      conventions: [],
      scope: 'table 1',
      passageOf: (cell) => ({ sha256: 'a', page: 1, text: cell.text, rectangles: [] }),
      picture: unused,
      pictureOf: unused,
      placeOf: unused,
    },
  };
}

function unused(): never {
  throw new Error('A plan needs no picture.');
}

/** The columns' headings, and then each row with its own. */
export function outline({ columns, rows, cells }: Grid): string[] {
  const nameOf = ({ headings }: Grid['rows'][number]) => headings.map(({ text }) => text).join(' > ');
  return [
    columns.map(nameOf).join(' | '),
    ...rows.map((row, at) => `${nameOf(row)}: ${cells[at]!.map((cell) => cell?.text ?? '').join(' | ')}`),
  ];
}

/** A line for each result of a form, as in “Pain, 4 weeks, Drug: mean 1 sd 2”. `show` gives the text of one number. */
export function resultsIn(tree: FormTree, show = ({ value }: Answer) => String(value)): string[] {
  const lines = new Map<string, string>();
  for (const answer of tree.inOrder()) {
    const { kind, measures } = tree.questions.get(answer.question)!;
    if (kind !== 'integer' && kind !== 'decimal') continue;
    const name = tree
      .namesOn(answer.path!)
      .filter((each) => each !== 'Not specified' && each !== 'Result')
      .join(', ');
    lines.set(name, `${lines.get(name) ?? `${name}:`} ${measures === 'participants' ? 'n' : measures} ${show(answer)}`);
  }
  return [...lines.values()].sort();
}

export type Options = {
  correct?: (mapping: Mapping) => Mapping;
  reply?: (id: string) => string | undefined;
  replaces?: boolean;
};

/** `open` has what keeps cells from being filled. */
export function confirmed(source: GridSource, form: FormTree | Question[], { correct, reply, replaces }: Options = {}) {
  const before = form instanceof FormTree ? form : new FormTree(form, []);
  const proposal = propose(source.grid, knownIn(before));
  const reader = { source, excerptAt: excerptsOf(source), replyTo: (_: unknown, id: string) => reply?.(id) };
  const plan = planOf(reader, before, correct?.(proposal) ?? proposal, replaces ?? false);
  const tree = before.withAnswers(plan.edits().filter((edit: Edit): edit is Answer => edit.value !== undefined));
  const reasons = plan.cells.flatMap((cell) =>
    cell.isFilled ? [] : (cell.problem ?? cell.doubt?.text ?? cell.replaces ?? []),
  );
  return { plan, tree, results: resultsIn(tree), open: [...new Set(reasons)] };
}
