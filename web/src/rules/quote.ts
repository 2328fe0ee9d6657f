// Quotes as the server stores them, and passages as the viewer shows them. Pure.
import type { Schemas } from '@evidenced/client';
import { PAGE_UNITS, pointsOf, type Chart } from './chart';
import type { Passage } from './passage';

export type Quote = Schemas['QuoteInput'];
type Rectangle = Schemas['Rectangle'];
export type ShownFigure = { figure: Chart; author?: string };
export type ShownPassage = Passage & {
  /** The viewer draws the figures' marks, and only scrolls to the rectangles. */
  figures?: ShownFigure[];
  /** The height in the window to which its first line is scrolled. */
  level?: () => number | undefined;
};

// The server's limits.
export const MAX_QUOTES = 10;
const MAX_TEXT_BYTES = 4000;
const MAX_RECTANGLES = 100;

const toUnits = (fraction: number) => Math.round(Math.min(1, Math.max(0, fraction)) * PAGE_UNITS);

function enclosing(parts: Passage['rectangles']): Rectangle {
  const x = toUnits(Math.min(...parts.map(([left]) => left)));
  const y = toUnits(Math.min(...parts.map(([, top]) => top)));
  const right = toUnits(Math.max(...parts.map(([left, , width]) => left + width)));
  const bottom = toUnits(Math.max(...parts.map(([, top, , height]) => top + height)));
  return { x, y, width: right - x, height: bottom - y };
}

/** A PDF's text can hold control characters and halves of surrogate pairs, which the server refuses. */
const cleaned = (text: string) =>
  text
    .replace(/[\p{Cc}\s]+/gu, ' ')
    .replace(/\p{Cs}/gu, '\ufffd')
    .trim();

function quoteOf({ sha256, page, text, rectangles }: Passage): Quote {
  const groups = rectangles.length > MAX_RECTANGLES ? [rectangles] : rectangles.map((each) => [each]);
  return { sha256, page, text: cleaned(text), ...(groups[0] && { rectangles: groups.map(enclosing) }) };
}

export function passageOfFigures(
  { sha256, page }: Pick<Quote, 'sha256' | 'page'>,
  figures: ShownFigure[],
): ShownPassage {
  const corners = figures
    .flatMap(({ figure }) => pointsOf(figure))
    .map(({ x, y }): Passage['rectangles'][number] => [x / PAGE_UNITS, y / PAGE_UNITS, 0, 0]);
  return { ...passageOfText({ sha256, page, text: '', rectangles: [enclosing(corners)] }), figures };
}

export const passageOf = ({ figure, ...quote }: Quote): ShownPassage =>
  figure ? passageOfFigures(quote, [{ figure }]) : passageOfText(quote);

const passageOfText = ({ rectangles, ...quote }: Quote): Passage => ({
  ...quote,
  rectangles: (rectangles ?? []).map(({ x, y, width, height }) => [
    x / PAGE_UNITS,
    y / PAGE_UNITS,
    width / PAGE_UNITS,
    height / PAGE_UNITS,
  ]),
});

/** The same text at about the same place, or with the same marks. */
function isSame(left: Quote, right: Quote): boolean {
  if (left.sha256 !== right.sha256 || left.page !== right.page || left.text !== right.text) return false;
  if (JSON.stringify(left.figure ?? null) !== JSON.stringify(right.figure ?? null)) return false;
  const [a, b] = [left.rectangles?.[0], right.rectangles?.[0]];
  return !a || !b || (a.x <= b.x + b.width && b.x <= a.x + a.width && Math.abs(a.y - b.y) <= a.height / 2);
}

/** Throws a message for the user if the passage cannot be added. */
export function withPassage(quotes: Quote[], passage: Passage | undefined): Quote[] {
  const quote = passage && quoteOf(passage);
  if (!quote?.text) throw new Error('Select a passage in the PDF first.');
  if (new Blob([quote.text]).size > MAX_TEXT_BYTES)
    throw new Error('This passage is too long to quote. Select up to about 600 words.');
  if (quotes.some((other) => isSame(other, quote))) throw new Error('This passage is already quoted here.');
  if (quotes.length >= MAX_QUOTES) throw new Error(`The limit is ${MAX_QUOTES} quotes. Remove one first.`);
  return [...quotes, quote];
}

/** What the server gives an agreed answer: the first quote of each list, then the second, without repeats. */
export function mergeQuotes(lists: Quote[][]): Quote[] {
  const merged: Quote[] = [];
  for (let at = 0; lists.some((list) => list[at]); at++)
    for (const quote of lists.flatMap((list) => list[at] ?? []))
      if (!merged.some((other) => isSame(other, quote))) merged.push(quote);
  return merged.slice(0, MAX_QUOTES);
}
