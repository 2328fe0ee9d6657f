// The order in which a study's time points are shown. Only the display depends on it. Pure.
import { followUpOf, NUMBER_WORDS, TIME_UNITS } from './follow-up';
import { timesIn } from './printed/times';
import { compareNames } from './tree';

const UNIT = `(?:${TIME_UNITS.join('|')})`;
const AMOUNT = String.raw`\d+(?:\.\d+)?|\b(?:${NUMBER_WORDS.join('|')})\b`;
const RANGE = `(?<from>${AMOUNT})(?: ?(?:[-–]|to) ?(?<to>${AMOUNT}))?`;

// Looser than printed/times.ts, which must not take an age or a bound in a paper for a time point.
const DURATIONS = [
  new RegExp(String.raw`${RANGE}(?:st|nd|rd|th)?[-\s]*(?<unit>${UNIT})(?!\p{L})`, 'giu'),
  new RegExp(String.raw`(?<!\p{L})(?<unit>${UNIT})[-\s]*${RANGE}`, 'giu'),
];

/** A range counts as its middle. */
function daysOf({ groups }: RegExpMatchArray): number {
  const { from, to = from, unit } = groups!;
  return (followUpOf(`${from} ${unit}`).length + followUpOf(`${to} ${unit}`).length) / 2;
}

/** A name of unknown length, such as “2 weeks after surgery”, is shown beside the latest time that it mentions. */
function rankOf(name: string): number {
  const { kind, length } = followUpOf(name);
  if (kind === 'days') return length;
  // Day 0 may follow a baseline.
  if (kind === 'baseline') return /\b0/.test(name) ? 0 : -1;
  const mentioned = DURATIONS.map((pattern) => [...name.matchAll(pattern)]).find(({ length }) => length > 0);
  if (mentioned) return Math.max(...mentioned.map(daysOf));
  return timesIn(name).some(({ kind }) => kind === 'baseline') ? -1 : Number.MAX_VALUE;
}

const boundOf = (name: string) => Number(/[>≥]/.test(name)) - Number(/[<≤]/.test(name));
const isFollowUp = (name: string) => /^follow/i.test(name);

/** Chronological where the names say a duration. */
export const compareTimes = (a: string, b: string): number =>
  rankOf(a) - rankOf(b) ||
  boundOf(a) - boundOf(b) ||
  Number(isFollowUp(a)) - Number(isFollowUp(b)) ||
  compareNames(a, b);
