// The time point that a heading names, and which of a form's time points that is. Pure.
import { followUpOf, NUMBER_WORDS, TIME_UNITS } from '../follow-up';

/** `words` are as printed. Only a duration has `days`, and a baseline has 0. */
export type PrintedTime = { words: string; days?: number; kind: 'baseline' | 'later' | 'change' };

const UNIT = TIME_UNITS.join('|');
const AMOUNT = String.raw`\d+(?:[.·]\d+)?|${NUMBER_WORDS.join('|')}`;
const EVENT = '(?:treatment|intervention|test|op(?:erative(?:ly)?)?|training|therapy|study|trial)';

// A spelt amount needs its space, or “Weight” would be week eight and “tend” ten days.
const KINDS = {
  change: String.raw`(?:changes?|difference|reduction|increase|decrease)s? (?:[\p{L} ]{1,40} )?(?:from|since) (?:the )?base-?line|changes?|Δ`,
  duration: String.raw`(?<![<>≤≥] ?|aged? |per |/|[\d.·])(?:${AMOUNT})(?:st|nd|rd|th)?(?:[- ]|(?<=\d|\d(?:st|nd|rd|th)))(?:${UNIT})(?![- ](?:old|of age|walk))|(?<!/|per )(?:${UNIT})(?: |(?=\d))(?:${AMOUNT})(?![\d.·]| ?[(±/])`,
  baseline: `(?<!(?:from|for|to|with|vs\\.?|versus|and|since|over) (?:the )?)base-?line|before|pre(?:[- ]?${EVENT})?(?!-)|initial|T0|at (?:entry|randomi[sz]ation|admission|enrol+ment)`,
  later: `after|post(?:[- ]?${EVENT})?(?!-)|follow[- ]?up|final|end(?: of ${EVENT})?(?![- ](?:point|stage|diastol|systol))`,
};
const TIME = new RegExp(
  String.raw`(?<![\p{L}\d])(?:${Object.entries(KINDS)
    .map(([name, source]) => `(?<${name}>${source})`)
    .join('|')})(?![\p{L}\d])`,
  'giu',
);

function daysOf(words: string): number | undefined {
  const { kind, length } = followUpOf(words.replace(/(?<=\d)(?:st|nd|rd|th)/i, '').replace('·', '.'));
  return kind === 'unknown' ? undefined : length;
}

const flowed = (text: string) =>
  text
    .replace(/\^\S*/g, '')
    .replace(/[-\u2010\u2011–]/g, '-')
    .replace(/\s+/g, ' ');

export const timesIn = (text: string): PrintedTime[] =>
  [...flowed(text).matchAll(TIME)].map(({ 0: words, groups }) => {
    const days = groups!['duration'] ? daysOf(words) : groups!['baseline'] ? 0 : undefined;
    return { words, days, kind: days === 0 ? 'baseline' : groups!['change'] ? 'change' : 'later' };
  });

export const withoutTimes = (text: string): string => flowed(text).replace(TIME, ' ');

/** “Change at 12 weeks” and “After 12 weeks” name one time. “Baseline and 12 weeks” names none. */
export function timeIn(text: string): PrintedTime | undefined {
  const all = timesIn(text);
  const change = all.find(({ kind }) => kind === 'change');
  const times = all.filter(({ kind }) => !change || kind !== 'baseline');
  const durations = new Set(times.flatMap(({ days }) => days ?? []));
  const dated = times.find(({ days }) => days !== undefined);
  const isMixed = times.some(({ kind }) => kind === 'baseline') && times.some(({ kind }) => kind !== 'baseline');
  if (durations.size > 1 || isMixed || (!change && /\b(?:and|to) base-?line/i.test(text))) return undefined;
  return change
    ? { words: dated ? `${change.words}, ${dated.words}` : change.words, days: dated?.days, kind: 'change' }
    : (dated ?? times[0]);
}

/** 12 weeks are 3 months. */
const TOLERANCE = 0.1;

const distance = (a: number, b: number) => Math.abs(a - b) / Math.max(a, b, Number.MIN_VALUE);

/** Whether a form's time point of this name cannot be the printed one. */
export function contradicts(time: PrintedTime, name: string): boolean {
  const own = timeIn(name);
  if (!own) return false;
  if ((own.kind === 'baseline') !== (time.kind === 'baseline')) return true;
  return own.days !== undefined && time.days !== undefined && distance(own.days, time.days) > TOLERANCE;
}

/** The one of a form's time points that fits best, if there is such a one. */
export function matchTime(time: PrintedTime, names: string[]): string | undefined {
  const possible = names.flatMap((name) => {
    const own = timeIn(name);
    if (!own || contradicts(time, name)) return [];
    const apart = own.days === undefined || time.days === undefined ? 1 : distance(own.days, time.days);
    return { name, misfit: apart + Number(own.kind !== time.kind) };
  });
  const [best, next] = possible.sort((a, b) => a.misfit - b.misfit);
  return best && best.misfit !== next?.misfit ? best.name : undefined;
}
