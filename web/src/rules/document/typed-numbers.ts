// The numbers of an English paragraph, each with its sentence and brackets.
import { withUsualSigns, type Span } from '../printed/tokens';
import { SPELT, valueOfWords } from '../spelt-numbers';
import { fixed } from '../rounding';

/** A pair of brackets. */
export type Bracket = { outer?: Bracket };

export type TypedNumber = Span & {
  /** Without a sign. */
  size: number;
  decimals: number;
  /** How many significant digits it has. */
  digits: number;
  /** Where a dash before it starts, which may or may not be a minus. */
  dashStart?: number;
  sentence: Span;
  bracket?: Bracket;
  /** The neighbouring text of its paragraph, with plain dashes and spaces. */
  before: string;
  after: string;
};

const CONTEXT = 100;
const DIGITS = String.raw`(?<![\p{L}\d.^])(?:(?:[1-9]\d{0,2}(?:[, '’]\d{3})+(?!\d)|\d+)(?:\.\d+)?|\.\d+)|(?<=\p{L})\d+\.\d+`;
const WORDS = String.raw`(?<!(?:thousand|hundred),? (?:and )?)\b(?:(?:${SPELT}) hundred(?: (?:and )?(?:${SPELT}))?|${SPELT})\b`;
const SENTENCE_END = String.raw`(?<!\b(?:al|vs|fig|no|[a-z]\.[a-z]))[.!?][\d,⁰¹²³⁴-⁹-]{0,12}(?= )|[\t\n]`;
/** A confidence level and the 1,000 of "per 1,000" are no results. */
const NO_RESULT = String.raw`\b(?:9\d|80)(?:\.\d)? ?%[ -]{0,2}(?=C\.?r?[IL]|confidence|credible|PI|prediction)|(?<=CI ?)95 ?%|\bper (?:100|10?[, ]?000)\b`;
const TOKEN = new RegExp(`${NO_RESULT}|(${DIGITS})|(${WORDS})|([([])|([)\\]])|(${SENTENCE_END})`, 'giu');

/** The same offsets, with one kind of dash, space and decimal point. */
export const plainText = (text: string): string =>
  withUsualSigns(text)
    .replace(/[−‐-―]/g, '-')
    .replace(/·(?=\d)/g, '.')
    .replace(/[^\S\t\n]/g, ' ');

/** `text` is plain. */
export function numbersIn(text: string): TypedNumber[] {
  const numbers: TypedNumber[] = [];
  let sentence: Span = { start: 0, end: text.length };
  let bracket: Bracket | undefined;
  for (const { 0: token, 1: digits, 2: words, 3: opening, 4: closing, 5: stop, index: start } of text.matchAll(TOKEN)) {
    const end = start + token.length;
    if (opening) bracket = { outer: bracket };
    if (closing) bracket = bracket?.outer;
    if (stop && !bracket) {
      sentence.end = start;
      sentence = { start: end, end: text.length };
    }
    const bare = digits?.replace(/[^\d.]/g, '') ?? (words && String(valueOfWords(words)));
    if (!bare || bare.length > 15) continue;
    const before = text.slice(Math.max(start - CONTEXT, 0), start);
    const dash = /- ?$/.exec(before)?.[0];
    numbers.push({
      start,
      end,
      size: Number(bare),
      decimals: bare.split('.')[1]?.length ?? 0,
      digits: bare.replace('.', '').replace(/^0+/, '').length,
      dashStart: dash ? start - dash.length : undefined,
      sentence,
      bracket,
      before,
      after: text.slice(end, end + CONTEXT),
    });
  }
  return numbers;
}

export type Rounded = { value: number; decimals: number };

/** How many units of her last digit `exact` differs by, once it is rounded as she did. At most 2. */
export function distance(exact: number, { value, decimals }: Rounded): number {
  const scale = 10 ** decimals;
  if (!(Math.abs(exact - value) * scale < 2)) return 2;
  return Math.round(Math.abs(Number(fixed(exact, decimals)) - value) * scale);
}
