// Reading the name of a time point, such as “8 weeks” or “Baseline”. Pure.
// The daemon has the same rule in follow_up.c, and tests/fixtures/follow-up.json tests both.
import vocabulary from '@evidenced/vocabulary';

/** A `number` has no unit. `length` is above 0 for days and numbers, and otherwise 0. */
export type FollowUp = { kind: 'unknown' | 'days' | 'number' | 'baseline'; length: number };

const byWord = <T>(lists: [string, T][]) =>
  new Map(lists.flatMap(([list, value]) => list.split('|').map((word) => [word, value] as const)));

const UNIT_DAYS = byWord([
  [vocabulary.MINUTE_WORDS, 1 / 1440],
  [vocabulary.HOUR_WORDS, 1 / 24],
  [vocabulary.DAY_WORDS, 1],
  [vocabulary.WEEK_WORDS, 7],
  [vocabulary.MONTH_WORDS, vocabulary.DAYS_PER_YEAR / 12],
  [vocabulary.YEAR_WORDS, vocabulary.DAYS_PER_YEAR],
]);
export const TIME_UNITS = [...UNIT_DAYS.keys()];
export const NUMBER_WORDS = vocabulary.NUMBER_WORDS.split('|');

type Role = 'baseline' | 'companion' | 'randomisation' | 'later' | 'filler' | 'baselineRemark' | 'other';
const ROLES = byWord<Role>([
  [vocabulary.BASELINE_WORDS, 'baseline'],
  [vocabulary.BASELINE_COMPANIONS, 'companion'],
  [vocabulary.RANDOMISATION_WORDS, 'randomisation'],
  [vocabulary.LATER_WORDS, 'later'],
  [vocabulary.TIME_FILLERS, 'filler'],
  ['(baseline)', 'baselineRemark'],
]);

/** A remark in brackets, a number or a word. A hyphen is a minus sign in “Day -1”, but not in “Week-12”. */
const TOKEN = /\([^)]*\)?|(?:(?<=^| )-|\.)?(\d+\.?\d*)|[^-,._: \d(]+/g;
const MAX_DIGITS = 12;
const UNKNOWN: FollowUp = { kind: 'unknown', length: 0 };
const BASELINE: FollowUp = { kind: 'baseline', length: 0 };

function readName(name: string) {
  const numbers: number[] = [];
  const units: number[] = [];
  const roles = new Set<Role>();
  for (const [token, digits] of name.toLowerCase().matchAll(TOKEN)) {
    if (digits && digits.length <= MAX_DIGITS && !token.startsWith('.')) numbers.push(Number(token));
    else if (NUMBER_WORDS.includes(token)) numbers.push(NUMBER_WORDS.indexOf(token) + 1);
    else if (UNIT_DAYS.has(token)) units.push(UNIT_DAYS.get(token)!);
    else roles.add(ROLES.get(token) ?? (token.startsWith('(') ? 'filler' : 'other'));
  }
  return { numbers, units, roles };
}

/** Whatever leaves a doubt is unknown: “12 weeks after surgery” need not count from the start of the study. */
export function followUpOf(name: string): FollowUp {
  const { numbers, units, roles } = readName(name);
  if (roles.has('other') || numbers.length > 1 || units.length > 1) return UNKNOWN;
  const [number] = numbers;
  const [unitDays] = units;
  const isStart = (roles.has('baseline') || roles.has('randomisation')) && !roles.has('later');
  if (number === undefined) return isStart ? BASELINE : UNKNOWN;
  if (number <= 0) return BASELINE;
  if (roles.has('baseline') || roles.has('companion')) return UNKNOWN;
  if (unitDays) return { kind: 'days', length: number * unitDays };
  if (roles.has('baselineRemark')) return BASELINE;
  // “Visit 2” is no length of time.
  return /^\d/.test(name) && /\d$/.test(name) ? { kind: 'number', length: number } : UNKNOWN;
}
