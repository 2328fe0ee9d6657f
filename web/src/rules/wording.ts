// Whether two texts may be the same answer in other words. Pure.
import { SPELT, valueOfWords } from './spelt-numbers';

const counted = (words: string): [string, number][] => words.split(' ').map((word, at) => [word, at + 1]);
const NUMBER_WORDS = new Map([
  ...counted('first second third fourth fifth sixth seventh eighth ninth tenth'),
  ...counted('i ii iii iv'),
  ...counted('once twice thrice'),
  ...counted('single double triple quadruple'),
  ...Object.entries({ half: 0.5, quarter: 0.25, dozen: 12, hundred: 100, thousand: 1e3, million: 1e6, billion: 1e9 }),
]);

/** Each entry lists the spellings of one bound or unit. */
const BOUNDS = ['<|under|below|less than|fewer than', '≤|<=|at most|up to', '>|over|above|more than', '≥|>=|at least'];
const UNITS = [
  ...['%|per ?cent', 'ng', '[µμu]g|mcg', 'mg', 'g', 'kg', 'ml', 'l', 'mm', 'cm', 'm'],
  ...['min(?:ute)?s?', 'h|hrs?|hours?', 'd|days?', 'wks?|weeks?', 'mos?|months?', 'y|yrs?|years?'],
];

/** A dash that follows a letter or digit is no sign: it joins a range or a name. */
const DIGITS = String.raw`(?:(?<![\p{L}\p{N}])[-−–])?(?:(?<![\p{L}\p{N}])\.)?\p{N}+(?:[.,]\p{N}+)*`;
const WORDS = String.raw`(?<!\p{L})(?:(${SPELT})|(${[...NUMBER_WORDS.keys()].join('|')})s?)(?!\p{L})`;
const QUANTITY = new RegExp(
  String.raw`(?:(${BOUNDS.join('|')})\s*)?(?:(${DIGITS})|${WORDS})(?:[-\s]?(${UNITS.join('|')})(?!\p{L}))?`,
  'gu',
);
const GROUPED = /^-?[1-9]\d{0,2}(,\d{3})+(\.\d+)?$/;

/** `bound` and `unit` are indices of their lists, or -1 if the text has none there. */
type Quantity = { value: number | string; bound: number; unit: number };

const indexIn = (entries: string[], text = '') => entries.findIndex((entry) => new RegExp(`^(?:${entry})$`).test(text));

function valueOfDigits(digits: string): number | string {
  const signed = digits.replace(/^[−–]/, '-');
  const value = Number(GROUPED.test(signed) ? signed.replaceAll(',', '') : signed.replace(',', '.'));
  return Number.isNaN(value) ? digits : value;
}

const quantitiesIn = (text: string): Quantity[] =>
  [...text.toLowerCase().matchAll(QUANTITY)].map(([, bound, digits, spelt, word, unit]) => ({
    value: digits ? valueOfDigits(digits) : spelt ? valueOfWords(spelt) : NUMBER_WORDS.get(word!)!,
    bound: indexIn(BOUNDS, bound),
    unit: indexIn(UNITS, unit),
  }));

/** A unit that one text leaves out is no difference, as in "aged 18-65" and "18 to 65 years". */
const agree = (a: Quantity, b: Quantity) =>
  a.value === b.value && a.bound === b.bound && (a.unit === b.unit || a.unit < 0 || b.unit < 0);

/** In digits or in English words. The order counts: "10 mg for 5 days" is not "5 mg for 10 days". */
export function haveSameNumbers(texts: string[]): boolean {
  const lists = texts.map(quantitiesIn);
  return lists.every((a) => lists.every((b) => a.length === b.length && a.every((each, at) => agree(each, b[at]!))));
}
