// Results that take several lines, in a table whose cells are centred vertically. Pure.
import { isValue } from './grid';
import { extentOf, isNextLine, joinCells, overlapOf, type Phrase } from './phrases';

/** In font sizes. */
const MAX_OFFSET = 0.2;

/** Whether `lower` is the rest of the result above it, such as its interval or its n. */
export const continuesResult = (upper: string, lower: string): boolean =>
  /^[([±]|^to\b|^[nN] ?=/.test(lower) || /[([][^)\]]*$|[±/]$|\bto$/.test(upper);

const middleOf = (lines: Phrase[]) => (lines[0]!.baseline + lines.at(-1)!.baseline) / 2;

/** Each result with its lines, from the top. */
function stacksOf(phrases: Phrase[]): Phrase[][] {
  const stacks: Phrase[][] = [];
  for (const phrase of [...phrases].sort((a, b) => a.baseline - b.baseline)) {
    const above = stacks.find(
      (lines) =>
        isNextLine(lines.at(-1)!, phrase) &&
        overlapOf(lines.at(-1)!, phrase) > 0 &&
        continuesResult(joinCells(lines).text, phrase.text),
    );
    if (above) above.push(phrase);
    else if (isValue(phrase.text)) stacks.push([phrase]);
  }
  return stacks;
}

/** Where results of different heights share their middle, each becomes one phrase there, so that they form one row. */
export function withCentredCells(phrases: Phrase[]): Phrase[] {
  const stacks = stacksOf(phrases);
  const isCentred = (lines: Phrase[]) =>
    stacks.some(
      (other) =>
        other.length !== lines.length && Math.abs(middleOf(other) - middleOf(lines)) < MAX_OFFSET * lines[0]!.size,
    );
  const centred = stacks.filter((lines) => lines[1] && isCentred(lines));
  const parts = new Set(centred.flat());
  return [
    ...phrases.filter((phrase) => !parts.has(phrase)),
    // Without words, the phrase is never split into two cells.
    ...centred.map((lines) => ({
      ...joinCells(lines),
      ...extentOf(lines),
      baseline: middleOf(lines),
      size: lines[0]!.size,
      words: [],
    })),
  ];
}
