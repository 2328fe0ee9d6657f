// Where a table's columns are, from the lines that hold its numbers. Pure.
import { amountsIn, isPlaceholder, isValue, shapeOf } from './grid';
import { centreOf, extentOf, lowest, overlapOf, phraseOf, type Extent, type Line, type Phrase } from './phrases';

export type Column = Extent & { phrases: Phrase[]; lines: Set<Line> };

const shareLine = (a: Column, b: Column) => [...a.lines].some((line) => b.lines.has(line));

const merged = (parts: Column[]): Column => ({
  ...extentOf(parts),
  phrases: parts.flatMap(({ phrases }) => phrases),
  lines: new Set(parts.flatMap(({ lines }) => [...lines])),
});

/** In a tight table, only a space may separate two cells. */
function splitAt(text: string, phrase: Phrase, gutter: Extent): Phrase[] | undefined {
  const { words } = phrase;
  const cuts = words
    .map((_, at) => at)
    .slice(1)
    .map((at) => [words.slice(0, at), words.slice(at)].map((part) => phraseOf(text, part)) as [Phrase, Phrase])
    .filter(([a, b]) => !/[([][^)\]]*$|(?:[-−–±/,\ufffd]|\bto)$/.test(a.text) && /^[-−–<]?\s?[.\d]/.test(b.text))
    .filter(([, b]) => isValue(b.text));
  const distance = ([a, b]: [Phrase, Phrase]) => -overlapOf({ left: a.right, right: b.left }, gutter);
  const cut = lowest(cuts, distance);
  return cut && distance(cut) < phrase.size ? cut : undefined;
}

/** The second part of a result, or its sign, may be aligned like a column of its own. */
function belongTogether(left: Column, right: Column): boolean {
  const isAll = ({ phrases }: Column, pattern: RegExp) =>
    phrases.every(({ text }) => pattern.test(text) || isPlaceholder(text)) &&
    phrases.some(({ text }) => pattern.test(text));
  const hasNumbers = ({ phrases }: Column) => phrases.some(({ text }) => isValue(text));
  const leadsOn = (text: string) => /(?:^−|±|\bto|\ufffd)$/.test(text) && (hasNumbers(left) || text.length < 3);
  return (
    (hasNumbers(left) && isAll(right, /^(?:[([±/]|to\b|\ufffd$)/)) ||
    (hasNumbers(left) &&
      hasNumbers(right) &&
      !shareLine(left, right) &&
      right.left - left.right < right.phrases[0]!.size) ||
    left.phrases.some(({ text }) => leadsOn(text))
  );
}

/** On how many lines the interval holds the number of the other column. */
function countHeld(intervals: Column, numbers: Column): number {
  return [...intervals.lines].filter(({ phrases }) => {
    const [bounds, number] = [intervals, numbers].map((column) =>
      phrases.find((each) => column.phrases.includes(each)),
    );
    if (!bounds || !number || shapeOf(bounds.text) !== 'bounds' || shapeOf(number.text) !== 'single') return false;
    const [[lower, upper], [amount]] = [amountsIn(bounds.text), amountsIn(number.text)];
    return lower! <= amount! && amount! <= upper!;
  }).length;
}

/** Whether the column at `at` has the intervals of an earlier one than its neighbour, which may be a P value. */
const skipsNeighbour = (columns: Column[], at: number) =>
  at > 1 && countHeld(columns[at]!, columns[at - 2]!) > countHeld(columns[at]!, columns[at - 1]!);

/** Narrow phrases go first, so that one long label or two cells that touch cannot bridge a gutter. */
export function columnsOf(text: string, lines: Line[]): Column[] {
  let columns: Column[] = [];
  function add(line: Line, phrase: Phrase): void {
    const own: Column = { left: phrase.left, right: phrase.right, phrases: [phrase], lines: new Set([line]) };
    const touched = columns.filter((column) => overlapOf(column, phrase) > 0).sort((a, b) => a.left - b.left);
    const apart = touched.findIndex((column, at) => at > 0 && shareLine(touched[at - 1]!, column));
    if (apart < 0) {
      columns = [...columns.filter((column) => !touched.includes(column)), merged([...touched, own])];
      return;
    }
    const parts =
      !touched[apart]!.lines.has(line) &&
      splitAt(text, phrase, { left: touched[apart - 1]!.right, right: touched[apart]!.left });
    if (parts) {
      line.phrases.splice(line.phrases.indexOf(phrase), 1, ...parts);
      for (const part of parts) add(line, part);
    } else {
      const home = isValue(phrase.text) ? lowest(touched, (column) => -overlapOf(column, phrase))! : touched[0]!;
      home.phrases.push(phrase);
      home.lines.add(line);
    }
  }
  const all = lines.flatMap((line) => line.phrases.map((phrase) => ({ line, phrase })));
  const widthOf = ({ phrase }: (typeof all)[number]) => phrase.right - phrase.left;
  for (const { line, phrase } of all.sort((a, b) => widthOf(a) - widthOf(b))) add(line, phrase);
  return columns
    .sort((a, b) => centreOf(a) - centreOf(b))
    .reduce<Column[]>((joined, column, at, sorted) => {
      const joins = at > 0 && belongTogether(sorted[at - 1]!, column) && !skipsNeighbour(sorted, at);
      return joins ? [...joined.slice(0, -1), merged([joined.at(-1)!, column])] : [...joined, column];
    }, []);
}

/** The index of the column that a phrase is in, or else nearest to. */
export function columnAt(columns: Column[], phrase: Phrase): number {
  const known = columns.findIndex(({ phrases }) => phrases.includes(phrase));
  return known >= 0 ? known : columns.indexOf(lowest(columns, (column) => -overlapOf(column, phrase))!);
}
