// Reads the cells of one result into its row of the form, each as a single selection would be read. Pure.
import type { Cell } from '../../../rules/grid/grid';
import { impliedSize } from '../../../rules/grid/implied-size';
import { sizeIn } from '../../../rules/grid/mapping';
import type { Entry, Result } from '../../../rules/grid/results';
import { quoteIn, type GridSource } from '../../../rules/grid/source';
import { STATISTICS, type Statistic } from '../../../rules/grid/wording';
import { OpenDoubt, Refusal, type Doubt } from '../../../rules/printed/doubt';
import { readable, type Excerpt } from '../../../rules/printed/excerpt';
import { fillOf, type Fill } from '../../../rules/printed/fill';
import { UNKNOWN } from '../../../rules/printed/tokens';
import { withPassage } from '../../../rules/quote';
import { keyOf, placeOf, type Edit, type FormTree, type Node } from '../../../rules/tree';
import { tableTarget } from '../fill/targets';
import type { ResultRow } from '../outcomes/outcome';
import { isCopy } from '../../../rules/arm-copies';
import { isNumeric, numericValue, readCell, type Row } from '../table/cells';

/** What a cell of the grid would do. It fills nothing while it has a doubt or a problem. */
export type Reading = {
  numbers?: string;
  warnings?: string[];
  doubt?: Doubt;
  problem?: string;
  /** The different numbers that the form has in its place. */
  replaces?: string;
};

export type Reader = {
  source: GridSource;
  excerptAt: (row: number, column: number) => Excerpt;
  replyTo: (entry: Entry, id: string) => string | undefined;
};

/** The numbers that one cell or heading gives. */
export type Part = { cell: Cell; fill: Fill };

const FIRST_NUMBERS = ['events', 'cases', 'eventCount', 'mean', 'median', 'estimate', 'correlation', 'truePositives'];
const STARTS: Partial<Record<Statistic, string[]>> = {
  result: FIRST_NUMBERS,
  ci: ['ciLower'],
  iqr: ['q1'],
  range: ['minimum'],
};
const ORDERS = [
  ['ciLower', 'mean', 'estimate', 'ciUpper'],
  ['minimum', 'q1', 'median', 'q3', 'maximum'],
];

const numbersOf = ({ nodes }: Row) => nodes.filter(({ question }) => isNumeric(question));
const startOf = (row: Row, statistic: Statistic) =>
  numbersOf(row).find(({ question }) => (STARTS[statistic] ?? [statistic]).includes(question.measures!));

const valuesOf = (row: Row, parts: Part[]) =>
  new Map(parts.flatMap(({ fill }) => fill.cells.map(({ column, text }) => [numbersOf(row)[column]!, text])));

/** What a part puts where. A line does not break between a label and its number. */
const describe = (row: Row, part: Part) =>
  [...valuesOf(row, [part])].map(([{ question }, text]) => `${question.label}\u00a0${text}`).join(', ');

/** As “162 (120–” is, which would pass for a mean and its SD. */
const isCutOff = ({ text }: Cell) => text.split(/[([]/).length !== text.split(/[)\]]/).length;

function readEntry(reader: Reader, tree: FormTree, row: ResultRow, entry: Entry, earlier: Part[]): Part {
  const start = startOf(row, entry.statistic);
  if (!start) throw new Refusal(`The outcome has no cell for “${STATISTICS[entry.statistic]}”.`);
  if (isCutOff(entry.cell)) throw new Refusal('This is only a part of a cell. Draw the box again, or type the result.');
  const target = tableTarget(tree, [row], start).rows[0]!;
  const values = valuesOf(row, earlier);
  // The place is confirmed, so no heading is checked against it. A percentage is checked against the table's own n.
  const columns = target.columns.map((column, at) => ({
    ...column,
    value: values.get(numbersOf(row)[at]!) ?? column.value,
  }));
  const own = { label: row.label, subgroup: row.subgroup, columns, at: target.at };
  const fill = fillOf(reader.excerptAt(entry.row, entry.column), [own], (id) => reader.replyTo(entry, id));
  const sizeAt = columns.findIndex(({ measures }) => measures === 'participants');
  const count = fill.cells.find(({ column }) => ['events', 'cases'].includes(columns[column]!.measures!));
  const lacksSize = sizeAt >= 0 && !columns[sizeAt]!.value && !fill.cells.some(({ column }) => column === sizeAt);
  // The daemon checks it against an n that is entered later, but only once the answers are final.
  const doubt = count && lacksSize && impliedSize(entry.cell.text, Number(count.text));
  if (doubt) {
    count.doubts = [...(count.doubts ?? []), doubt];
    fill.warnings.push(doubt);
  }
  return { cell: entry.cell, fill };
}

function sizeOfHeading(row: Row, cell: Cell | undefined): Part[] {
  const column = numbersOf(row).findIndex(({ question }) => question.measures === 'participants');
  if (!cell || column < 0) return [];
  const quote = readable(cell.text).replace(new RegExp(`${UNKNOWN}(?= ?\\d)`), '=');
  return [{ cell, fill: { cells: [{ row: 0, column, text: String(sizeIn(cell)) }], warnings: [], quote } }];
}

/** What only shows when the cells of a result are taken together. */
function contradictionIn(row: Row, parts: Part[]): string | undefined {
  const values = [...valuesOf(row, parts)];
  const differing = parts
    .flatMap((part) => [...valuesOf(row, [part])])
    .find(([node, text]) => valuesOf(row, parts).get(node) !== text);
  if (differing) return `Two cells give a different “${differing[0].question.label}” for this result.`;
  const isReversed = ORDERS.map((order) =>
    order.flatMap((measure) =>
      values.filter(([{ question }]) => question.measures === measure).map(([, text]) => Number(text)),
    ),
  ).some((amounts) => amounts.some((amount, at) => at > 0 && amount < amounts[at - 1]!));
  return isReversed ? 'The interval is reversed or does not hold its value. A sign may be missing.' : undefined;
}

/** What the form has in this place, unless it is only the copy of the arm's n. */
function ownValue(tree: FormTree, row: Row, node: Node) {
  const { value, answer } = readCell(tree, row, node);
  return isCopy(answer) ? undefined : value;
}

const isEqual = (tree: FormTree, row: Row, node: Node, text: string) =>
  Number(ownValue(tree, row, node)) === Number(numericValue(node.question, text));

function replacedBy(tree: FormTree, row: Row, part: Part): string | undefined {
  const different = [...valuesOf(row, [part])].filter(
    ([node, text]) => ownValue(tree, row, node) !== undefined && !isEqual(tree, row, node, text),
  );
  return (
    different.map(([node]) => `${node.question.label} ${String(ownValue(tree, row, node))}`).join(', ') || undefined
  );
}

/** `parts` is missing unless all cells of the result can be read, since half a result would pass for a whole one. */
export function readResult(
  reader: Reader,
  tree: FormTree,
  row: Row,
  result: Result,
): { readings: Map<Entry, Reading>; parts?: Part[] } {
  const readings = new Map<Entry, Reading>();
  const sizeCell = startOf(row, 'participants');
  const entries = result.entries.filter(({ statistic }) => sizeCell ?? statistic !== 'participants');
  // A number that was typed is nearer to this result than the heading of its arm.
  const heading = sizeCell && ownValue(tree, row, sizeCell) === undefined ? sizeOfHeading(row, result.size) : [];
  const parts: Part[] = [];
  for (const entry of entries)
    try {
      const part = readEntry(reader, tree, row, entry, [...heading, ...parts]);
      parts.push(part);
      readings.set(entry, {
        numbers: describe(row, part),
        warnings: part.fill.warnings,
        replaces: replacedBy(tree, row, part),
      });
    } catch (error) {
      if (error instanceof OpenDoubt) readings.set(entry, { doubt: error.doubt });
      else if (error instanceof Refusal) readings.set(entry, { problem: error.message });
      else throw error;
    }
  if (parts.length < entries.length) return { readings };
  const problem = contradictionIn(row, parts);
  if (problem) return { readings: new Map(entries.map((entry) => [entry, { problem }])) };
  if (!heading[0] || valuesOf(row, parts).has(sizeCell!)) return { readings, parts };
  readings.get(entries[0]!)!.numbers += `, ${describe(row, heading[0])}`;
  return { readings, parts: [...parts, ...heading] };
}

/** Each number gets the quote of its own cell. One that is already there keeps its quote. */
export function editsOf({ paper }: GridSource, tree: FormTree, row: Row, parts: Part[]): Edit[] {
  const target = tableTarget(tree, [row], numbersOf(row)[0]!);
  const own = new Set([...valuesOf(row, parts).keys()].map((node) => keyOf(placeOf(node))));
  return parts.flatMap((part) => {
    const isNew = ({ column, text }: Fill['cells'][number]) => {
      const node = numbersOf(row)[column]!;
      return !isEqual(tree, row, node, text) || !readCell(tree, row, node).answer?.quotes?.[0];
    };
    const quotes = paper
      ? withPassage([], { ...paper.passageOf(part.cell), text: quoteIn(part.cell, part.fill.quote) })
      : [];
    const written = new Set([...valuesOf(row, [part]).keys()].map((node) => keyOf(placeOf(node))));
    // Without this, the copy of the arm's n could replace the n of another part.
    return target
      .editsOf({ ...part.fill, cells: part.fill.cells.filter(isNew) }, quotes)
      .filter((edit) => written.has(keyOf(edit)) || !own.has(keyOf(edit)));
  });
}
