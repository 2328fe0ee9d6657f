// A line's values in words. Pure.
import type { Subjects } from '../../../rules/subjects';
import { placeOf, type FormTree, type Question } from '../../../rules/tree';
import { PRINTED_PAIRS } from '../differences';
import { textAt, type Cell, type Line } from './lines';

const measureOf = ({ node }: Cell) => node.question.measures;

/** "26 of 156", or "1.22 (0.84), n = 156". A number without such a partner has its label. */
function rowText(cells: Cell[]): string {
  const rest = [...cells];
  const parts: string[] = [];
  for (let cell = rest.shift(); cell; cell = rest.shift()) {
    const measure = measureOf(cell);
    const find = (wanted: Question['measures']) => rest.find((other) => measureOf(other) === wanted);
    const [, second, between, end] = PRINTED_PAIRS.find(([first, other]) => first === measure && find(other)) ?? [];
    const partner = second && find(second);
    if (partner) rest.splice(rest.indexOf(partner), 1);
    const name = measure === 'participants' ? 'n' : cell.name;
    parts.push(partner ? `${cell.text}${between}${partner.text}${end}` : `${name} = ${cell.text}`);
  }
  return parts.join(', ');
}

/** Undefined if the line has only blanks. */
export function lineText({ kind, cells }: Line): string | undefined {
  const given = cells.filter(({ text }) => text !== undefined);
  if (given.length === 0) return undefined;
  if (kind === 'row') return rowText(given);
  return cells.map(({ name, text = 'no answer' }) => (name ? `${name}: ${text}` : text)).join('; ');
}

export const blankText = ({ kind }: Line): string => (kind === 'answer' ? 'No answer' : 'No result');

/** What the line said in the extraction, if the checker has changed it. Empty for a blank that she filled in. */
export function extractedText(line: Line, extracted: FormTree): string | undefined {
  if (line.kind === 'list') return undefined;
  const cells = line.cells.map((cell) => {
    const place = placeOf(cell.node);
    const elements = extracted
      .instances(place.question)
      .filter(({ path }) => JSON.stringify(path!.slice(0, -1)) === JSON.stringify(place.path))
      .map((answer) => ({ answer, children: [] }));
    const text = textAt(extracted, { ...cell.node, answer: extracted.answerAt(place), elements });
    return { ...cell, text: text ?? (cell.node.answer ? undefined : cell.text) };
  });
  const sorted = (text?: string) => text?.split('; ').sort().join();
  const isChanged = cells.some(({ text }, at) => sorted(text) !== sorted(line.cells[at]!.text));
  return isChanged ? (lineText({ ...line, cells }) ?? '') : undefined;
}

/** What stands before and after a number of the current row, so that the row reads as a sentence. */
export function wordsAround(
  cell: Cell,
  { kind, cells }: Line,
  subjects: Subjects,
): { before?: string; after?: string } {
  const comma = cell === cells.filter(({ text }) => text !== undefined).at(-1) ? '' : ',';
  if (kind !== 'row') return { before: cell.name };
  if (measureOf(cell) === 'events') return { after: `with the event${comma}` };
  if (measureOf(cell) === 'participants') return { before: 'of', after: `${subjects.many} analysed${comma}` };
  return { before: cell.name };
}
