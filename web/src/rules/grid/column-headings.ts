// Which columns each heading of a table stands over. Pure.
import { withoutMarks, withoutSize, type Cell } from './grid';
import {
  centreOf,
  extentOf,
  isNextLine,
  joinCells,
  lowest,
  overlapOf,
  readsOn,
  type Extent,
  type Line,
  type Phrase,
} from './phrases';

/** One cell of the table's head, with all its lines. */
type Heading = Cell & Extent & { top: number; bottom: number; size: number };

// In font sizes.
const ALIGNED = 0.4;
const CENTRED = 2;

/** A PDF mostly stores the lines of a cell one after the other. */
const followsInText = (upper: Phrase, lower: Phrase) => Math.abs(lower.spans[0]!.start - upper.spans[0]!.end) < 3;

const areAligned = (a: Phrase, b: Phrase) =>
  [a.left - b.left, a.right - b.right, centreOf(a) - centreOf(b)].some((shift) => Math.abs(shift) < a.size);

function headingsIn(lines: Line[]): Heading[] {
  const phrases = lines.flatMap((line) => line.phrases);
  const cells: Phrase[][] = [];
  const below = (upper: Phrase) => phrases.filter((other) => isNextLine(upper, other) && overlapOf(upper, other) > 0);
  for (const phrase of phrases) {
    const isShared = phrases.filter((upper) => below(upper).includes(phrase)).length > 1;
    const cell = isShared
      ? undefined
      : cells.find((parts) => {
          const upper = parts.at(-1)!;
          const [only, other] = below(upper);
          const isStatistic = /^(?:n|no\.?) ?(?:[(/]|$)/i.test(phrase.text);
          return (
            only === phrase &&
            !other &&
            areAligned(upper, phrase) &&
            !isStatistic &&
            (followsInText(upper, phrase) || readsOn(upper.text, phrase.text))
          );
        });
    if (cell) cell.push(phrase);
    else cells.push([phrase]);
  }
  return cells.map((parts) => ({
    ...joinCells(parts),
    ...extentOf(parts),
    top: parts[0]!.baseline,
    bottom: parts.at(-1)!.baseline,
    size: parts[0]!.size,
  }));
}

const range = (from: number, to: number) => Array.from({ length: to - from }, (_, at) => from + at);

/** The columns, and the headings that each has so far, the outermost first. */
class Head {
  readonly stacks: Heading[][];

  constructor(readonly columns: Extent[]) {
    this.stacks = columns.map(() => []);
  }

  /** A column with its own heading, which may be wider than its numbers. */
  extent(column: number): Extent {
    const own = this.stacks[column]!.at(-1);
    const isShared = this.stacks.filter((stack) => stack.at(-1) === own).length > 1;
    return extentOf([this.columns[column]!, ...(own && !isShared ? [own] : [])]);
  }

  nearest(heading: Heading): number {
    return lowest(range(0, this.columns.length), (column) => -overlapOf(this.extent(column), heading))!;
  }

  /** The columns that the heading covers by more than half, and at least the nearest. */
  covered(heading: Heading): number[] {
    const covers = (column: Extent) => overlapOf(column, heading) > (column.right - column.left) / 2;
    return range(0, this.columns.length).filter((at) => at === this.nearest(heading) || covers(this.columns[at]!));
  }

  /** Neighbouring headings often stand over the same run of lower ones, such as Before, After, Before, After. */
  #byRepetition(heading: Heading, level: Heading[]): number[] | undefined {
    const keys = this.stacks.map((stack) => stack.map(({ text }) => withoutSize(withoutMarks(text))).join('|'));
    const anchors = level.map((each) => this.nearest(each));
    const holdsOne = (start: number, length: number) =>
      anchors.filter((anchor) => anchor >= start && anchor < start + length).length === 1;
    const own = this.nearest(heading);
    for (let length = keys.length >> 1; length > 1; length--)
      for (let start = Math.max(own - length + 1, 0); start <= own; start++) {
        const block = range(start, start + length);
        const repeatsAt = (shift: number) =>
          holdsOne(start + shift, length) && block.every((at) => keys[at] && keys[at] === keys[at + shift]);
        let first = start;
        while (keys[first - 1] && keys[first - 1] === keys[first - 1 + length]) first--;
        // “After, Before” repeats as well, but not from where the repetition starts.
        const isInStep = (start - first) % length === 0;
        if (isInStep && holdsOne(start, length) && (repeatsAt(length) || repeatsAt(-length))) return block;
      }
    return undefined;
  }

  spanned(heading: Heading, level: Heading[]): number[] {
    const repeated = this.#byRepetition(heading, level);
    if (repeated) return repeated;
    const own = this.nearest(heading);
    const taken = level.filter((other) => other !== heading).flatMap((other) => this.covered(other));
    const isFree = (at: number) =>
      !taken.includes(at) && (this.stacks[at]?.[0]?.top ?? -Infinity) > heading.bottom + heading.size / 2;
    let [first, last] = [own, own];
    while (isFree(first - 1)) first--;
    while (isFree(last + 1)) last++;
    const offCentre = (columns: number[]) =>
      Math.abs(centreOf(extentOf(columns.map((at) => this.extent(at)))) - centreOf(heading)) / heading.size;
    const start = range(first, own + 1).find(
      (at) => Math.abs((this.stacks[at]![0]?.left ?? Infinity) - heading.left) < ALIGNED * heading.size,
    );
    if (start !== undefined) return range(start, last + 1);
    const choices = range(first, own + 1).flatMap((from) => range(own, last + 1).map((to) => range(from, to + 1)));
    const centred = choices.filter((columns) => offCentre(columns) < CENTRED);
    return lowest(centred, ({ length }) => -length) ?? lowest(choices, offCentre)!;
  }
}

/** For each column, its headings from the top. The first `stubs` columns hold the rows' labels. */
export function headingsOf(lines: Line[], columns: Extent[], stubs: number): Cell[][] {
  const head = new Head(columns);
  const left = headingsIn(lines).sort((a, b) => b.bottom - a.bottom);
  while (left[0]) {
    const { bottom, size } = left[0];
    const level = left.splice(0, left.filter((heading) => bottom - heading.bottom < size / 2).length);
    const placed = level.map((heading) => {
      const own = head.nearest(heading);
      if (own < stubs) return [own];
      const spanned = head.stacks[own]![0] ? head.spanned(heading, level) : head.covered(heading);
      return spanned.filter((at) => at >= stubs);
    });
    // Of two headings that reach for a column, the nearer gets it.
    for (const [column, stack] of head.stacks.entries()) {
      const claims = level.filter((_, at) => placed[at]!.includes(column));
      const nearest = lowest(claims, (heading) => -overlapOf(heading, columns[column]!));
      if (nearest) stack.unshift(nearest);
    }
  }
  return head.stacks.map((stack) => stack.map(({ text, spans }) => ({ text, spans })));
}
