import type { Caller, Schemas } from './caller.js';
import type { Review } from './review.js';
import { body } from './screening.js';

export type Manuscript = Schemas['Manuscript'];
type Block = Schemas['ManuscriptBlock'];

export const manuscriptOf = (review: Review, query = '', caller: Caller = review.admin): Promise<Manuscript> =>
  body(caller.get(`${review.path}/exports/manuscript.json${query}`));

const joined = (runs: Schemas['ManuscriptRun'][] = []) => runs.map(({ text }) => text).join('');

function linesOf({ runs, text, table, figure }: Block): string[] {
  if (figure) return [joined(figure.caption)];
  if (!table) return [text ?? joined(runs)];
  const rows = [...table.head, ...table.rows].map(({ cells }) => cells.map((cell) => joined(cell.runs)).join(' | '));
  return [joined(table.caption), ...rows, ...table.footnotes.map((note) => joined(note.runs))];
}

/** A line for each paragraph, caption and table row of the sections whose ids start so. */
export const textOf = ({ sections }: Manuscript, id = ''): string =>
  sections.flatMap((section) => (section.id.startsWith(id) ? section.blocks.flatMap(linesOf) : [])).join('\n');

export const itemsWith = ({ checklist }: Manuscript, status: string): number[] =>
  checklist.filter((item) => item.status === status).map(({ number }) => number);

export const partsOf = (review: Review, query = ''): Promise<Schemas['ManuscriptParts']> =>
  body(review.admin.get(`${review.path}/exports/manuscript-parts.json${query}`));
