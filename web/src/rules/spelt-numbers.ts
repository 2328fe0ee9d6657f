// Whole numbers below 1,000 in English words. Pure.
import { readNumber, type NumberKind, type Reading } from './numbers';

const SMALL =
  'zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen'.split(
    ' ',
  );
const TENS = 'twenty thirty forty fifty sixty seventy eighty ninety'.split(' ');
export const SPELT = String.raw`(?:${TENS.join('|')})(?:[-\s]+(?:${SMALL.slice(1, 10).join('|')}))?|${SMALL.join('|')}|none`;

/** A part of "two thousand and six", "two thirds", "one-sided" or "no one" is not a number that the text means. */
const PART_BEFORE = String.raw`(?<!\b(?:thousand|hundred|point|minus|no),?\s(?:and\s)?|\p{L}[-‐‑–]\s?)`;
const PART_AFTER =
  /^(?:[-‐‑–]\s?\p{L}|\s+(?:hundredth|thousand|[mb]illion|dozen|point\b|and[-\s]a[-\s]half|hal[fv]|(?:first|third|quarter|fourth|fifth|sixth|seventh|eighth|ninth|tenth)s?\b))/iu;
const NUMBER = new RegExp(
  String.raw`${PART_BEFORE}(?<![\p{L}-])(?:(?:${SPELT})\shundred(?:\s(?:and\s)?(?:${SPELT}))?|${SPELT})(?!\p{L})`,
  'giu',
);

const valueOfWord = (word: string) =>
  TENS.includes(word) ? 20 + 10 * TENS.indexOf(word) : Math.max(SMALL.indexOf(word), 0);

/** `words` spell one number, such as "one hundred and twenty-two". */
export const valueOfWords = (words: string): number =>
  words
    .toLowerCase()
    .split(/[-\s]+/)
    .reduce((sum, word) => (word === 'hundred' ? 100 * sum : sum + valueOfWord(word)), 0);

/** Without "none", which may also mean that a paper gives no number. */
export const speltNumbersIn = (text: string): { start: number; end: number; value: number }[] =>
  [...text.matchAll(NUMBER)].flatMap(({ 0: words, index: start }) => {
    const end = start + words.length;
    const isExact = !/none/i.test(words) && !PART_AFTER.test(text.slice(end, end + 30));
    return isExact ? { start, end, value: valueOfWords(words) } : [];
  });

/** What a reviewer typed into a number field: digits as `readNumber` takes them, or words. */
export function readEntered(kind: NumberKind, typed: string): Reading {
  const text = typed.trim();
  const [spelt] = speltNumbersIn(text);
  return readNumber(kind, spelt?.start === 0 && spelt.end === text.length ? String(spelt.value) : typed);
}
