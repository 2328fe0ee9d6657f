// Finds what is typed as an estimate with its two limits, and the results that it can be.
import type { Span } from '../printed/tokens';
import { fixed } from '../rounding';
import { distance, type Rounded, type TypedNumber } from './typed-numbers';
import { isPooled, loneNumberOf, measureNamed, numbersOf, type History, type Result } from './values';

/** The words that stand for the signs, as in "40 fewer to 12 more". */
type SignWords = [minus: string, plus: string];

export type Estimate = Span & {
  /** The estimate and the limits, or only the limits. */
  numbers: TypedNumber[];
  values: Rounded[];
  signWords?: SignWords;
  /** The text from the first number to the first limit. */
  link: string;
  /** It has enough digits or labels not to match by chance. */
  isTelling: boolean;
};

/** A way to write a result, such as with the arms swapped. */
export type Reading = { turn: (value: number) => number; needs?: RegExp; isSwapped?: boolean };
/** `result` is the state of `history` that she typed. */
export type Candidate = { history: History<Result>; result: Result; reading: Reading };

const LEVEL = /\bC\.?r?[IL]s?\b|CI|confidence|credible/i;
const LIMITS_ALONE = /(?:\bPI\b|[Pp]rediction interval|Wald interval)[^.;\d]{0,50}(?:\d+%[^.;\d]{0,9})?$/;
const BETWEEN_LIMITS = /^ ?%?(?: [a-z/]+){0,2}? ?(?:to(?: ∞ to)?(?: NNT[BH])?|and|[,;~\t-]| ) {0,2}[-+]? ?$/i;
const OPENS_INTERVAL = /(?:[([,;:\t\n]|\bfrom) {0,2}(?:9\d ?%:? )?(?:from |NNT[BH] )?[-+]? ?$/;
const NEEDED_WORDS: SignWords = ['NNTH', 'NNTB'];
const SIGN_WORDS: SignWords[] = [NEEDED_WORDS, ['fewer', 'more'], ['lower', 'higher'], ['less', 'more']];
const DIRECTION = /\b(?:lower|fewer|less|reduc|decreas)/i;
const FALLS_BY = new RegExp(String.raw`${DIRECTION.source}[a-z -]* (?:by|of) $`, 'i');
const OTHER_ANALYSIS = /without|omit|exclu|remov|leav|sensitivity|trim|adjust|earlier|previous/i;

const SIGN_WORD_FOLLOWS = /^ ?%?(?: [A-Za-z/]+){0,4}? (fewer|more|lower|higher|less)\b/;

const signWordOf = ({ after, before }: TypedNumber) =>
  SIGN_WORD_FOLLOWS.exec(after)?.[1] ?? /(NNT[BH]) $/.exec(before)?.[1];

/** In "0.5-0.8" the only dash separates. In "-2.0 -0.5" it is a minus. */
function isMinus(number: TypedNumber, previous: TypedNumber | undefined, text: string): boolean {
  if (number.dashStart === undefined) return false;
  const gap = previous && text.slice(previous.end, number.dashStart);
  if (gap === undefined || /[^ %]/.test(gap)) return true;
  return gap === ' ' && previous!.dashStart !== undefined && number.dashStart === number.start - 1;
}

function estimateOf(numbers: TypedNumber[], text: string): Estimate {
  const [first, last] = [numbers[0]!, numbers.at(-1)!];
  const words = numbers.map(signWordOf);
  const signWords = SIGN_WORDS.find((pair) => words.every((word) => word && pair.includes(word)));
  const isNegative = numbers.map((number, at) =>
    signWords
      ? words[at] === signWords[0]
      : isMinus(number, at === numbers.length - 1 ? numbers[at - 1] : undefined, text),
  );
  const link = text.slice(first.end, numbers.at(-2)!.start);
  const digits = numbers.reduce((sum, number) => sum + Math.max(number.digits, number.decimals), 0);
  return {
    start: (isNegative[0] ? first.dashStart : undefined) ?? first.start,
    end: last.end + ((signWords && SIGN_WORD_FOLLOWS.exec(last.after)?.[0].length) ?? 0),
    numbers,
    values: numbers.map(({ size, decimals }, at) => ({ value: isNegative[at] ? -size : size, decimals })),
    signWords,
    link,
    isTelling: LEVEL.test(link) || (digits >= 5 && numbers.some(({ decimals }) => decimals > 0)),
  };
}

/**
 * The estimate as typed, and then with the other sign if its sign is in doubt. The dash of "Falls - 0.72" may be
 * punctuation, and in "2.9 lower (-4.8 to -1.0)" a word is the minus.
 */
function withEitherSign(typed: Estimate): Estimate[] {
  const [first, estimate] = [typed.numbers[0]!, typed.values[0]!];
  const isInDoubt =
    first.dashStart === undefined
      ? (DIRECTION.test(typed.link) || FALLS_BY.test(first.before)) && typed.values.some(({ value }) => value < 0)
      : /(?:- |\p{L}-)$/u.test(first.before);
  if (typed.signWords || !isInDoubt) return [typed];
  const values = [{ ...estimate, value: -estimate.value }, ...typed.values.slice(1)];
  return [typed, { ...typed, start: first.start, values }];
}

/** Limits in two cells rise, and the upper one ends its cell. The cells "4 | 1,328 | 0.30 (0.08 to 1.15)" fail both. */
function fitsCells({ numbers, values }: Estimate, text: string): boolean {
  const [lower, upper] = numbers.slice(-2) as [TypedNumber, TypedNumber];
  if (!text.slice(lower.end, upper.start).includes('\t')) return true;
  return values.at(-2)!.value <= values.at(-1)!.value && /^[^\d\t]*(?:\t|$)/.test(upper.after);
}

/**
 * What the numbers at `at` and after it can be the limits of, the likeliest first. In "0.63 (12 trials; 95% CI 0.50
 * to 0.78)", the estimate is not the nearest number.
 */
export function estimatesAt(numbers: TypedNumber[], at: number, text: string): Estimate[] {
  const [lower, upper] = [numbers[at]!, numbers[at + 1]];
  if (!upper || !BETWEEN_LIMITS.test(text.slice(lower.end, upper.start))) return [];
  if (LIMITS_ALONE.test(lower.before)) return [estimateOf([lower, upper], text)];
  const isLinked = (first: TypedNumber, back: number) => {
    const link = text.slice(first.end, lower.start);
    if (link.length > 80 || /\. [A-Z]/.test(link)) return false;
    return LEVEL.test(text.slice(numbers[at - 1]!.end, lower.start)) || (back === 0 && OPENS_INTERVAL.test(link));
  };
  const firsts = numbers.slice(Math.max(at - 4, 0), at).reverse();
  return firsts
    .filter(isLinked)
    .flatMap((first) => withEitherSign(estimateOf([first, lower, upper], text)))
    .filter((estimate) => fitsCells(estimate, text));
}

/** Is the estimate between its limits, whichever signs were lost? */
export function isPlausible({ values, isTelling }: Estimate): boolean {
  const [estimate, lower, upper] = values.map(({ value }) => value) as [number, number, number];
  return isTelling && values.length === 3 && (estimate - lower) * (estimate - upper) <= 0;
}

const PERCENT = /^ ?(?:%|per ?cent)/i;
const AS_IS: Reading = { turn: (value) => value };
const NEGATED: Reading = { turn: (value) => -value, isSwapped: true };
const scaled = (factor: number, needs?: RegExp): Reading => ({ turn: (value) => factor * value, needs });

const RATIO_READINGS: Reading[] = [
  AS_IS,
  { turn: (value) => 1 / value, isSwapped: true },
  { turn: (value) => 100 * (1 - value), needs: PERCENT },
  { turn: (value) => 100 * (value - 1), needs: PERCENT },
];

function readingsOf({ measure, kind, per }: Result): Reading[] {
  const known = measureNamed(measure);
  if (known?.isRatio) return RATIO_READINGS;
  if (known?.source === 'proportion') return [AS_IS, scaled(100)];
  const whole = known?.id === 'RD' ? 1 : per;
  const percent = whole ? [scaled(100 / whole, PERCENT), scaled(-100 / whole, PERCENT)] : [];
  const isSigned = known?.noEffect === '0' || measure === 'difference' || kind === 'numberNeeded';
  return [AS_IS, ...(isSigned ? [NEGATED] : []), ...percent];
}

/** The numbers of a result as she would have typed them, with the limits in her order. */
function turned(result: Result, { result: matched, reading }: Candidate, { values }: Estimate): number[] {
  const [estimate, ...limits] = numbersOf(result).map(reading.turn);
  const [, first, second] = numbersOf(matched).map(reading.turn);
  const isReversed = first! > second! !== values.at(-2)!.value > values.at(-1)!.value;
  return [estimate!, ...(isReversed ? limits.reverse() : limits)].slice(-values.length);
}

function written(numbers: number[], { values, signWords }: Estimate): string {
  const texts = numbers.map((number, at) => {
    const size = Number.isFinite(number) ? fixed(signWords ? Math.abs(number) : number, values[at]!.decimals) : '∞';
    return signWords ? `${size} ${signWords[number < 0 ? 0 : 1]}` : size;
  });
  return texts.length === 2 ? texts.join(' to ') : `${texts[0]} (${texts[1]} to ${texts[2]})`;
}

const distances = (numbers: number[], { values }: Estimate) => numbers.map((each, at) => distance(each, values[at]!));

/** What she would type today. Undefined if she has. A near miss gets the result in its own order. */
export function presentText(candidate: Candidate, typed: Estimate, isNearMiss: boolean): string | undefined {
  const { history, reading } = candidate;
  if (!history.after) return 'none';
  if (isNearMiss) return written(numbersOf(history.after).map(reading.turn), typed);
  const numbers = turned(history.after, candidate, typed);
  if (distances(numbers, typed).every((each) => each === 0)) return undefined;
  const needsWords = history.after.kind === 'numberNeeded' && numbers.some((number) => number < 0);
  return needsWords
    ? written(numbersOf(history.after), { ...typed, signWords: NEEDED_WORDS })
    : written(numbers, typed);
}

const [LOWER, HIGHER] = ['lower|less|fewer|reduc|decreas|fell|cut', 'higher|more|greater|increas|rais|rose'];

function saysChange({ before, after }: TypedNumber, words: string): boolean {
  const follows = new RegExp(String.raw`^ ?(?:%|per ?cent) (?:relative |risk ){0,2}(?:${words})`, 'i');
  const precedes = new RegExp(String.raw`\b(?:${words})[a-z]* (?:[a-z-]+ ){0,5}(?:by|of) (?:about |around )?$`, 'i');
  return follows.test(after) || (/^ ?(?:%|per ?cent)/.test(after) && precedes.test(before));
}

/** -1 for "28% lower" or "fell by 28%", 1 for a rise, and 0 if the words give no direction. */
export const changeSignOf = (number: TypedNumber): number =>
  saysChange(number, LOWER) ? -1 : saysChange(number, HIGHER) ? 1 : 0;

/** Do her words name another measure, or the opposite direction of a ratio's percentage? */
function contradicts(first: TypedNumber, result: Result, reading: Reading): boolean {
  const known = measureNamed(result.measure);
  if (reading.needs) return !!known?.isRatio && changeSignOf(first) * (Number(result.estimate) - 1) < 0;
  return (!!known || !!reading.isSwapped) && namesOtherMeasure(first, result);
}

function mayBe(result: Result, reading: Reading, typed: Estimate): boolean {
  const [first, limit] = typed.numbers as [TypedNumber, TypedNumber];
  if (typed.values.length === 2) return ['prediction', 'model'].includes(result.kind) && !reading.needs;
  if (result.kind === 'prediction' || reading.needs?.test(first.after) === false) return false;
  if (contradicts(first, result, reading)) return false;
  if (result.kind === 'numberNeeded') return /NNT|needed to (?:treat|harm)/i.test(first.before);
  // "1.24 (2.01 to 0.47)" has lost its signs, unless a word gives the direction.
  if (reading === NEGATED && limit.size > typed.numbers[2]!.size && typed.values.every(({ value }) => value > 0))
    return DIRECTION.test(first.before + typed.link);
  if (result.per && !reading.needs) return /\bper\b/.test(typed.link) || typed.isTelling;
  if (reading.needs) return true;
  return typed.isTelling && (first.decimals > 0 || !measureNamed(result.measure)?.isRatio);
}

/** The usual names of each stored measure. */
const MEASURE_NAMES = Object.entries({
  RR: 'RR|[Rr]isk ratio|[Rr]elative risk',
  OR: 'OR|[Oo]dds ratio',
  HR: 'HR|[Hh]azard ratio',
  IRR: 'IRR|[Rr]ate ratio',
  RD: 'RD|[Rr]isk difference',
  SMD: 'SMD|[gd](?= ?=)|[Ss]tandardi[sz]ed mean difference',
  MD: 'W?MD|[Mm]ean difference',
  correlation: 'r(?= ?=)',
  proportion: '[Pp]roportion|[Pp]revalence',
}).map(([stored, names]) => ({ stored, pattern: new RegExp(String.raw`\b(?:${names})\b[^\d;()]{0,12}$`) }));

/** The stored measure that she names just before a number. */
export const measureBefore = ({ before }: TypedNumber): string | undefined =>
  MEASURE_NAMES.find(({ pattern }) => pattern.test(before))?.stored;

export function namesOtherMeasure(number: TypedNumber, { measure }: Result): boolean {
  const named = measureBefore(number);
  return named !== undefined && named !== measureNamed(measure)?.stored;
}

type Entry = Candidate & { rank: number; estimate: number };
/** Each way to write each result of one time. */
export type Entries = Entry[];

const KIND_RANKS: Record<string, number> = { total: 0, outside: 0, subgroup: 1, study: 3 };
const TURNED_RANK = 4;

export const entriesOf = (histories: History<Result>[], time: 'before' | 'after'): Entries =>
  histories.flatMap((history) => {
    const result = history[time];
    return (result && loneNumberOf(result) === undefined ? readingsOf(result) : []).map((reading) => ({
      history,
      reading,
      result: result!,
      rank: (KIND_RANKS[result!.kind] ?? 2) + (reading === AS_IS ? 0 : TURNED_RANK),
      estimate: reading.turn(Number(result!.estimate)),
    }));
  });

function best(entries: Entries): Entries {
  const rank = entries.reduce((least, entry) => Math.min(least, entry.rank), Infinity);
  return entries.filter((entry) => entry.rank === rank);
}

/** The results whose numbers each differ by at most `tolerance` in her last digit. */
export function matches(entries: Entries, typed: Estimate, tolerance = 0): Entries {
  const isClose = (entry: Entry) =>
    (typed.values.length === 2 || distance(entry.estimate, typed.values[0]!) <= tolerance) &&
    mayBe(entry.result, entry.reading, typed) &&
    distances(turned(entry.result, entry, typed), typed).every((each) => each <= tolerance);
  return best(entries.filter(isClose));
}

/** The totals and subtotals that have two of her three numbers, or all three but for minus signs. */
export function nearMisses(entries: Entries, typed: Estimate): Entries {
  const first = typed.numbers[0]!;
  if (typed.values.length === 2 || !typed.isTelling || OTHER_ANALYSIS.test(first.before)) return [];
  const isNear = ({ result, reading }: Entry) => {
    if (!isPooled(result) || reading.isSwapped || reading.needs) return false;
    const numbers = numbersOf(result).map(reading.turn);
    const same = distances(numbers, typed).flatMap((each, at) => (each === 0 ? typed.numbers[at]! : []));
    const lacksSigns = typed.values.every((value, at) =>
      [numbers[at]!, Math.abs(numbers[at]!)].some((number) => distance(number, value) === 0),
    );
    const isClose = lacksSigns || (same.length === 2 && same[0]!.digits + same[1]!.digits >= 4);
    return isClose && !namesOtherMeasure(first, result);
  };
  return best(entries.filter(isNear));
}
