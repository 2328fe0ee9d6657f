// The words of a page, joined into the phrases and lines that a table's cells consist of. Pure.
import type { Rectangle } from '../passage';
import type { Span } from '../printed/tokens';
import type { Cell } from './grid';

export type Extent = { left: number; right: number };
/** Measured with the text upright. `baseline` grows downwards, and `size` is the font's. */
export type Place = Extent & { baseline: number; size: number };
/** A stretch of the source's text in one font. */
export type Stretch = Place & { start: number; text: string };
export type Word = Span & Place;
/** Words with no more than a space between them. */
export type Phrase = Cell & Place & { words: Word[] };
export type Line = { baseline: number; size: number; phrases: Phrase[] };

// In font sizes.
const MAX_SPACE = 0.65;
const MAX_SCRIPT_SHIFT = 0.75;
const MIN_RAISE = 0.1;
const MAX_LINE_SHIFT = 0.35;
/** A table may align its minus signs far from their digits. */
const MAX_SIGN_GAP = 1.5;

export const overlapOf = (a: Extent, b: Extent): number => Math.min(a.right, b.right) - Math.max(a.left, b.left);
export const centreOf = ({ left, right }: Extent): number => (left + right) / 2;
export const extentOf = (parts: Extent[]): Extent => ({
  left: Math.min(...parts.map(({ left }) => left)),
  right: Math.max(...parts.map(({ right }) => right)),
});

/** The first of those with the lowest score. */
export const lowest = <T>(items: T[], score: (item: T) => number): T | undefined =>
  items.reduce<T | undefined>(
    (best, item) => (best === undefined || score(item) < score(best) ? item : best),
    undefined,
  );

/** A PDF gives the width of a stretch only, so its words are placed by rough widths of their characters. */
const widthOf = (text: string) => text.length - (text.match(/[ .,·()[\]iljt]/g)?.length ?? 0) / 2;

function wordsOf({ start, text, left, right, baseline, size }: Stretch): Word[] {
  const at = (offset: number) => left + ((right - left) * widthOf(text.slice(0, offset))) / widthOf(text);
  return [...text.matchAll(/\S+/g)].map(({ 0: word, index }) => ({
    start: start + index,
    end: start + index + word.length,
    left: at(index),
    right: at(index + word.length),
    baseline,
    size,
  }));
}

export function phraseOf(text: string, words: Word[]): Phrase {
  const { baseline, size } = lowest(words, (word) => -Math.round(4 * word.size))!;
  const span = { start: words[0]!.start, end: words.at(-1)!.end };
  // The page's text marks raised digits only. A raised letter after a word would become part of a name.
  const mark = words.find(
    (word) =>
      word.baseline < baseline - MIN_RAISE * size &&
      /^[a-z](?:,[a-z]?)*$/.test(text.slice(word.start, word.end)) &&
      /\p{L}{2}|^\p{L} ?$/u.test(text.slice(span.start, word.start)),
  );
  const cut = mark?.start ?? span.end;
  const printed = mark
    ? `${text.slice(span.start, cut).trimEnd()}^${text.slice(cut, span.end)}`
    : text.slice(span.start, cut);
  return { ...extentOf(words), baseline, size, words, spans: [span], text: printed };
}

function continuesPhrase(text: string, before: Word, after: Word): boolean {
  const size = Math.max(before.size, after.size);
  const gap = (after.left - before.right) / size;
  if (Math.abs(after.baseline - before.baseline) > MAX_SCRIPT_SHIFT * size || gap < -1) return false;
  const between = text.slice(before.end, after.start);
  if (/^[-−–]$/.test(text.slice(before.start, before.end)) && between === '\t') return gap < MAX_SIGN_GAP;
  return gap < MAX_SPACE && !/\t| {3}/.test(between) && between.length < 4;
}

export function phrasesOf(text: string, stretches: Stretch[]): Phrase[] {
  const groups: Word[][] = [];
  for (const word of stretches.flatMap(wordsOf)) {
    const last = groups.at(-1);
    if (last && continuesPhrase(text, last.at(-1)!, word)) last.push(word);
    else groups.push([word]);
  }
  return groups.map((words) => phraseOf(text, words));
}

/** From the top, and from the left in each. */
export function linesOf(phrases: Phrase[]): Line[] {
  const lines: Line[] = [];
  for (const phrase of [...phrases].sort((a, b) => a.baseline - b.baseline)) {
    const { baseline, size } = phrase;
    const last = lines.at(-1);
    if (last && baseline - last.baseline < MAX_LINE_SHIFT * size) last.phrases.push(phrase);
    else lines.push({ baseline, size, phrases: [phrase] });
  }
  for (const line of lines) line.phrases.sort((a, b) => a.left - b.left);
  return lines;
}

/** A hyphen at the end of a line is dropped between two small letters. */
export const joinCells = (parts: Cell[]): Cell => ({
  text: parts
    .map(({ text }) => text)
    .join('\n')
    .replace(/(?<=\p{Ll})[-\u2010\u00ad]\n(?=\p{Ll})/gu, '')
    .replace(/(?<=\p{L}-)\n/gu, '')
    .replaceAll('\n', ' '),
  spans: parts.flatMap(({ spans }) => spans),
});

/** In font sizes. */
const MAX_LEADING = 1.7;

/** Whether `lower` is near enough below `upper` to be the next line of the same cell. */
export const isNextLine = (upper: Place, lower: Place): boolean =>
  lower.baseline - upper.baseline < MAX_LEADING * upper.size && lower.baseline > upper.baseline;

/** Whether the wording shows that `lower` goes on from `upper`. */
export const readsOn = (upper: string, lower: string): boolean =>
  /[-,/–]$|[([][^)\]]*$|\b(?:of|and|or|in|with|to|for|from|the|vs\.?)$/.test(upper) ||
  /^(?:[([%]|\p{Ll}(?!\p{Lu}|-|$)|n ?=)/u.test(lower);

/** A phrase is inside with its middle, so that the edge of a box never cuts a number. */
export const phrasesIn = (phrases: Phrase[], [x, y, width, height]: Rectangle): Phrase[] =>
  phrases.filter((phrase) => {
    const [across, down] = [centreOf(phrase) - x, phrase.baseline - phrase.size / 3 - y];
    return across > 0 && across < width && down > 0 && down < height;
  });
