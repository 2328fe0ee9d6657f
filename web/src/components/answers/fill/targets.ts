// The three places that take numbers: a table, a series and a single answer. Pure.
import type { Schemas } from '@evidenced/client';
import { isArmSize, isCopy } from '../../../rules/arm-copies';
import { doubtsOf, withDoubts } from '../../../rules/doubts';
import { readNumber } from '../../../rules/numbers';
import { Refusal } from '../../../rules/printed/doubt';
import { saysNotReported, type Fill, type RowNames, type TargetRow } from '../../../rules/printed/fill';
import { amountOf } from '../../../rules/printed/statements';
import { tokensOf } from '../../../rules/printed/tokens';
import { mergeQuotes, type Quote } from '../../../rules/quote';
import { keyOf, placeOf, type Edit, type FormTree, type Node, type Question } from '../../../rules/tree';
import { offeredSize } from '../table/arm-size';
import { editsFor, isNumeric, numericValue, unreportedList, type Entry, type Row } from '../table/cells';

export type Point = Schemas['AnswerPoint'];

export type Target = {
  /** The key of the answer under the cursor. */
  key: string;
  rows: TargetRow[];
  /** `quotes` replace those of the numbers that change. Without the list, the old ones stay. */
  editsOf: (fill: Fill, quotes: Quote[] | undefined) => Edit[];
};

export const POINT_FIELDS = [
  ['time', 'Time'],
  ['average', 'Average'],
  ['error', 'Error'],
] as const;
export const MAX_POINT_LENGTH = 40;
const MAX_FILLED_POINTS = 200;

const cannotBeUnreported = () => new Refusal('This form cannot store “not reported”. Leave the cell empty.');

/** The answer that describes the results at `path`, such as their type of estimate. */
function settingAt(tree: FormTree, { path }: Node, setting: Question['measures']): string | undefined {
  return [...tree.questions.values()]
    .filter(({ measures }) => measures === setting)
    .map((type) => tree.answerAt({ question: type.id, path: path.slice(0, tree.frame(type).length) })?.value.toString())
    .find(Boolean);
}

/** The rows in the order of a target's: those above the cursor come last. */
export const fromCursor = <R>(rows: R[], first: number): R[] => [...rows.slice(first), ...rows.slice(0, first)];

/** `first` is the cursor's row. */
export function tableTarget(tree: FormTree, table: (Row & RowNames)[], start: Node, first = 0): Target {
  const rows = fromCursor(table, first);
  const allArms = [...new Set(table.flatMap(({ arm }) => arm ?? []))];
  const numbers = rows.map(({ nodes }) => nodes.filter(({ question }) => isNumeric(question)));
  function entryOf(
    { row, column, text, sum, doubts, percent }: Fill['cells'][number],
    quotes: Quote[] | undefined,
  ): Entry {
    const node = numbers[row]![column]!;
    if (saysNotReported(text) && !unreportedList(rows[row]!, node.question)) throw cannotBeUnreported();
    const [old, value] = [tree.answerAt(placeOf(node)), numericValue(node.question, text)];
    const isQuoted = percent && quotes?.some((quote) => quote.text.includes(percent));
    // The daemon checks the percentage against n, and finds it in a quote by itself.
    const marks = withDoubts({ percent: isQuoted ? undefined : percent?.replace(/\D+/, '.') }, doubts);
    if (sum) return { node, value, notes: old?.notes ?? `Sum of ${sum}`, quotes: [], marks };
    const keepsQuotes = !isCopy(old) && (!quotes || (quotes.length === 0 && old?.value === value));
    return { node, value, notes: old?.notes ?? null, quotes: keepsQuotes ? old?.quotes : quotes, marks };
  }
  function columnOf(row: Row, node: Node): TargetRow['columns'][number] {
    const { measures } = node.question;
    const own = tree.answerAt(placeOf(node));
    const offered = own && !isCopy(own) ? undefined : offeredSize(tree, row, node);
    return {
      ...node.question,
      measures: isArmSize(node.question) ? 'participants' : measures,
      value: (own ?? offered)?.value.toString(),
      isOfArm: Boolean(offered),
      estimateType: measures === 'estimate' ? settingAt(tree, node, 'estimateType') : undefined,
      level: measures === 'ciLower' ? settingAt(tree, node, 'ciLevel') : undefined,
    };
  }
  return {
    key: keyOf(placeOf(start)),
    rows: rows.map((row, index) => ({
      label: row.label,
      arm: row.arm,
      time: row.time,
      subgroup: row.subgroup,
      outcome: row.outcome,
      allOutcomes: row.allOutcomes,
      allArms,
      isAbove: index >= table.length - first,
      columns: numbers[index]!.map((node) => columnOf(row, node)),
      at: numbers[index]!.findIndex(({ question }) => question === start.question),
    })),
    editsOf: ({ cells }, quotes) =>
      rows.flatMap((row, index) =>
        editsFor(
          tree,
          row,
          cells.filter((cell) => cell.row === index).map((cell) => entryOf(cell, quotes)),
        ),
      ),
  };
}

export const answerTarget = (tree: FormTree, node: Node): Target =>
  tableTarget(tree, [{ key: '', label: '', nodes: [node] }], node);

const supports = ({ text }: Quote, points: Point[]) =>
  tokensOf(text).some((token) =>
    points.some(({ average, error }) =>
      [average, error].some((number) => number && Number(number) === amountOf(token)),
    ),
  );

/** A fill adds the time points that it needs. */
export function seriesTarget(tree: FormTree, node: Node, first: number, at: number): Target {
  const old = tree.answerAt(placeOf(node));
  const before = (old?.value ?? []) as Point[];
  return {
    key: keyOf(placeOf(node)),
    rows: Array.from({ length: MAX_FILLED_POINTS }, (_, index) => ({
      label: `Time point ${first + index + 1}`,
      columns: POINT_FIELDS.map(([measures, label]) => ({
        label,
        kind: 'decimal',
        measures,
        value: before[first + index]?.[measures],
      })),
      at,
    })),
    editsOf({ cells, warnings }, added) {
      const points = before.map((point) => ({ ...point }));
      for (const { row, column, text } of cells) {
        if (saysNotReported(text)) throw cannotBeUnreported();
        const point = (points[first + row] ??= { time: '', average: '' });
        point[POINT_FIELDS[column]![0]] = (readNumber('decimal', text).number ?? text).slice(0, MAX_POINT_LENGTH);
        if (!point.error) delete point.error;
      }
      const kept = (old?.quotes ?? []).filter(
        (quote) => !added || quote.figure || supports(quote, points) || !supports(quote, before),
      );
      const quotes = mergeQuotes([[...kept, ...(added ?? [])]]);
      if (added?.some(({ text }) => !quotes.some((quote) => quote.text === text)))
        warnings.push(`The quote was not added: the limit is ${quotes.length}.`);
      const doubts = [...doubtsOf(old), ...cells.flatMap((cell) => cell.doubts ?? [])];
      return [
        { ...placeOf(node), value: points, notes: old?.notes ?? null, quotes, marks: withDoubts(old?.marks, doubts) },
      ];
    },
  };
}
