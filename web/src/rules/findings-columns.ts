// A row of the summary of findings in four columns. The daemon prints eight, and its lines are only placed here. Pure.
import type { Schemas } from '@evidenced/client';
import { EFFECT_MEASURES } from './effect-measures';
import { count } from './format';
import type { Term } from './statistical-terms';

type Row = Schemas['GradeRowView'];
type Table = Pick<Schemas['GradeTableView'], 'columns' | 'definition' | 'rows' | 'footnotes'>;

export const COLUMN = { outcome: 0, size: 1, effect: 2, comparator: 3, intervention: 4, difference: 5, meaning: 7 };

/** What the daemon prints in a cell without a line. */
const BLANK = '–';

export const linesOf = ({ cells }: Row, column: number): string[] =>
  cells[column]?.lines.filter((line) => line !== BLANK) ?? [];

/** The daemon prints an estimate and then its interval. */
const pairsOf = (lines: string[]): string[][] =>
  lines.flatMap((_, at) => (at % 2 === 0 ? [lines.slice(at, at + 2)] : []));

/** The columns of a table of single groups hold the spread of the studies instead. */
export const compares = ({ definition }: Pick<Table, 'definition'>): boolean => Boolean(definition.comparatorId);

export function headingsOf(table: Table): string[] {
  const { columns, rows } = table;
  const hasDifference = compares(table) && rows.some((row) => linesOf(row, COLUMN.difference).length > 0);
  return [
    'Outcome',
    compares(table) ? 'In each group' : 'Across the studies',
    columns[hasDifference ? COLUMN.difference : COLUMN.effect]!,
    'Certainty (GRADE)',
  ];
}

/** `subjects` is a plural, such as "people". */
export function sizeOf(row: Row, subjects: string): string {
  const [participants, studies] = linesOf(row, COLUMN.size);
  if (row.participants) return [participants, subjects, studies].filter(Boolean).join(' ');
  return row.studyCount > 0 ? count(row.studyCount, 'study', 'studies') : (participants ?? '');
}

/** `share` is of the row's largest risk or rate. Means get no bar, because their scale need not start at 0. */
export type Level = { side: 'comparator' | 'intervention'; text: string; share?: number };

/** For each assumed risk, the comparator and then the intervention. */
export function levelsOf(row: Row): Level[] {
  const without = linesOf(row, COLUMN.comparator);
  const withIt = pairsOf(linesOf(row, COLUMN.intervention)).map(([estimate]) => estimate!);
  if (without.length !== withIt.length)
    return [
      ...without.map((text): Level => ({ side: 'comparator', text })),
      ...withIt.map((text): Level => ({ side: 'intervention', text })),
    ];
  const risks = row.effects.flatMap(({ per, comparator, intervention }) =>
    per && comparator && intervention ? [Number(comparator), Number(intervention.estimate)] : [],
  );
  const largest = risks.length === 2 * without.length ? Math.max(...risks) : 0;
  const shareOf = (at: number) => (largest > 0 ? risks[at]! / largest : undefined);
  return without.flatMap((text, at): Level[] => [
    { side: 'comparator', text, share: shareOf(2 * at) },
    { side: 'intervention', text: withIt[at]!, share: shareOf(2 * at + 1) },
  ]);
}

/** Each result is an estimate and the lines that go with it. Without a difference, the pooled effect is the result. */
export function resultsOf(row: Row, table: Pick<Table, 'definition'>): { results: string[][]; pooled?: string } {
  const effect = linesOf(row, COLUMN.effect);
  const needed = row.effects.flatMap(({ numberNeeded }) => numberNeeded?.text ?? []);
  const results: string[][] = [];
  for (const line of compares(table) ? linesOf(row, COLUMN.difference) : []) {
    const last = results.at(-1);
    if (last && (last.length === 1 || needed.includes(line))) last.push(line);
    else results.push([line]);
  }
  if (results.length === 0) return { results: effect.length > 0 ? [effect] : [] };
  const measure = EFFECT_MEASURES.find(({ name }) => name === row.measure);
  const isTheDifference = measure?.kind === 'means' && measure.hasUnit && !measure.isRatio;
  return { results, pooled: isTheDifference ? undefined : effect.join(' ') };
}

/** Of a single group: each of these columns that has a text, under its heading. */
export const spreadOf = (row: Row, { columns }: Pick<Table, 'columns'>): [heading: string, text: string][] =>
  [COLUMN.intervention, COLUMN.comparator, COLUMN.difference]
    .map((column): [string, string] => [columns[column]!, linesOf(row, column).join(' ')])
    .filter(([, text]) => text);

/** The numbers needed to treat that the table shows. They are above 0 for a benefit, and below for a harm. */
export function termsOf({ rows }: Pick<Table, 'rows'>): Term[] {
  const numbers = rows
    .flatMap(({ effects }) => effects.flatMap(({ numberNeeded }) => numberNeeded ?? []))
    .flatMap(({ estimate, best, worst }) => [estimate, best, worst].map(Number));
  const terms: (Term | false)[] = [numbers.some((n) => n > 0) && 'NNTB', numbers.some((n) => n < 0) && 'NNTH'];
  return terms.filter((term) => term !== false);
}

export function notesOf({ cells }: Row, { footnotes }: Pick<Table, 'footnotes'>): string[] {
  const marks = cells.flatMap((cell) => cell.marks);
  return footnotes.filter(({ mark }) => marks.includes(mark)).map(({ text }) => text);
}
