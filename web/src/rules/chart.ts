// The numbers that marks in a figure give. Pure.
// The daemon has the same geometry in chart.c, and tests/fixtures/charts.json tests both.
import type { Schemas } from '@evidenced/client';
import { fixed } from './rounding';

export type Chart = NonNullable<Schemas['QuoteInput']['figure']>;
export type Axis = Omit<Chart, 'marks'>;
export type Tick = Chart['ticks'][number];
export type Scale = 'linear' | 'logarithmic';
export type Mark = Chart['marks'][number];
/** In ten-thousandths of the unrotated page, from its top left corner. */
export type Point = { x: number; y: number };

export const PAGE_UNITS = 10_000;
export const MAX_MARKS = 200;
const LEAST_DISTANCE = 100;
/** About 0.4 mm: a thick line, or a pixel. */
const RESOLUTION = 15;
/** A small chart is drawn finer, and rounding must not use up the 1 % by which two readings may differ. */
const FEWEST_STEPS = 130;
const TOLERANCE = 16;
const NOTICEABLE_TILT = 0.008;
/** Parts of the distance between the ticks: a difference that no reading shows, and how far a click may miss a tick. */
const NEGLIGIBLE = 0.01;
const CLICK_ERROR = 0.03;

const between = (from: Point, to: Point): Point => ({ x: to.x - from.x, y: to.y - from.y });
const cross = (a: Point, b: Point) => a.x * b.y - a.y * b.x;
const size = ({ x, y }: Point) => Math.hypot(x, y);
const isVertical = ({ x, y }: Point) => Math.abs(y) >= Math.abs(x);
const directionOf = ({ ticks }: Axis) => between(ticks[0]!, ticks[1]!);
const valuesOf = ({ ticks }: Axis) => [parseFloat(ticks[0]!.value), parseFloat(ticks[1]!.value)] as const;

/** The direction in which values stay the same. The ticks do not give it: a click may be anywhere along a tick. */
export function levelOf(axis: Axis): Point {
  if (axis.baseline?.[1]) return between(axis.baseline[0]!, axis.baseline[1]);
  return isVertical(directionOf(axis)) ? { x: 1, y: 0 } : { x: 0, y: 1 };
}

/** The distance between the ticks, across the level. */
export const lengthOf = (axis: Axis): number => Math.abs(cross(levelOf(axis), directionOf(axis))) / size(levelOf(axis));

/** Why an axis with two ticks cannot be used, for the reviewer. */
export function axisProblem(axis: Axis): string | undefined {
  const [first, second] = valuesOf(axis);
  const level = levelOf(axis);
  if (lengthOf({ ...axis, baseline: [] }) < LEAST_DISTANCE)
    return 'The ticks are too close together. Undo, and click one farther away.';
  if (Number.isNaN(first + second)) return 'Enter the value of each tick.';
  if (first === second) return 'The two ticks need different values.';
  if (axis.logarithmic && Math.min(first, second) <= 0) return 'On a logarithmic axis, both values are above 0.';
  const isAcross = isVertical(level) !== isVertical(directionOf(axis)) && lengthOf(axis) >= LEAST_DISTANCE;
  if (axis.baseline?.length && !(isAcross && size(level) >= LEAST_DISTANCE))
    return 'These are not the two ends of the other axis. Undo, and click them again.';
  return undefined;
}

/** The ticks are not in line, and no baseline accounts for it. */
export function mayBeTilted(axis: Axis): boolean {
  const { x, y } = directionOf(axis);
  return !axis.baseline?.length && Math.min(Math.abs(x), Math.abs(y)) > NOTICEABLE_TILT * lengthOf(axis);
}

/** 0 at the first tick, and 1 at the second. */
export const fractionAt = (axis: Axis, point: Point): number =>
  cross(levelOf(axis), between(axis.ticks[0]!, point)) / cross(levelOf(axis), directionOf(axis));

/** Where each scale would put the value, as `fractionAt` counts. */
function fractionsOf(axis: Axis, value: number): Record<Scale, number> {
  const [first, second] = valuesOf(axis);
  return {
    linear: (value - first) / (second - first),
    logarithmic: Math.log(value / first) / Math.log(second / first),
  };
}

const gapBetween = ({ linear, logarithmic }: Record<Scale, number>) => Math.abs(linear - logarithmic);

function gapAtMiddle(axis: Axis): number {
  const [first, second] = valuesOf(axis);
  return gapBetween(fractionsOf(axis, (first + second) / 2));
}

/** Two ticks above 0 fit both scales, which then give different numbers. */
export const mayBeLogarithmic = (axis: Axis): boolean =>
  Math.min(...valuesOf(axis)) > 0 && gapAtMiddle(axis) > NEGLIGIBLE;

/** The scale on which a third tick lies where it was clicked, or why it shows none, for the reviewer. */
export function scaleFrom(axis: Axis, third: Tick): { scale?: Scale; problem?: string } {
  const value = parseFloat(third.value);
  if (Number.isNaN(value)) return { problem: 'Enter the value of the third tick.' };
  const expected = fractionsOf(axis, value);
  const miss = (scale: Scale) => Math.abs(expected[scale] - fractionAt(axis, third));
  const scale = miss('logarithmic') < miss('linear') ? 'logarithmic' : 'linear';
  const allowed = Math.max(CLICK_ERROR, TOLERANCE / lengthOf(axis));
  if (miss(scale) > allowed)
    return { problem: 'The three ticks fit neither a linear nor a logarithmic axis. Check their values.' };
  if (gapBetween(expected) < Math.min(2 * allowed, gapAtMiddle(axis) / 2))
    return { problem: 'This tick fits both a linear and a logarithmic axis. Undo, and click one nearer the middle.' };
  return { scale };
}

function valueAt(axis: Axis, point: Point): number {
  const [first, second] = valuesOf(axis);
  const fraction = fractionAt(axis, point);
  return axis.logarithmic ? first * (second / first) ** fraction : first + (second - first) * fraction;
}

/** How much a page unit changes the value there. */
export function perUnit(axis: Axis, point: Point): number {
  const [first, second] = valuesOf(axis);
  return Math.abs(axis.logarithmic ? valueAt(axis, point) * Math.log(second / first) : second - first) / lengthOf(axis);
}

/** The value at the mark, or the length of its whisker. */
export const readMark = (axis: Axis, mark: Mark): number =>
  mark.from ? Math.abs(valueAt(axis, mark) - valueAt(axis, mark.from)) : valueAt(axis, mark);

/** Rounded to the first digit that a line's width changes at the mark. */
export function roundedAt(axis: Axis, mark: Mark): string {
  const value = readMark(axis, mark);
  const units = Math.min(RESOLUTION, lengthOf(axis) / FEWEST_STEPS);
  const exponent = Math.floor(Math.log10(units * perUnit(axis, mark)));
  // With one digit or none, a short whisker would distort the study's weight.
  const isShort = mark.from && value < 10 ** (exponent + 1);
  const decimals = Math.min(30, (isShort ? 1 : 0) - exponent);
  if (decimals >= 0) return fixed(value, decimals);
  return fixed(Number(fixed(value / 10 ** -decimals, 0)) * 10 ** -decimals, 0);
}

/** Whether the answer is still what was read at the mark. An integer's value is a number. */
export const gives = (axis: Axis, mark: Mark, value: string | number): boolean =>
  Math.abs(Number(value) - readMark(axis, mark)) <=
  TOLERANCE * perUnit(axis, mark) + (typeof value === 'number' ? 0.5 : 0);

export const isOnPage = ({ x, y }: Point): boolean => Math.min(x, y) >= 0 && Math.max(x, y) <= PAGE_UNITS;

export const pointsOf = ({ ticks, baseline, marks }: Chart): Point[] => [
  ...ticks,
  ...(baseline ?? []),
  ...marks.flatMap((mark) => (mark.from ? [mark.from, mark] : [mark])),
];

/** Equal for the same calibration, whichever members the server left out. */
export const axisKey = ({ ticks, logarithmic, baseline }: Axis): string =>
  JSON.stringify([logarithmic, ticks, baseline ?? []], ['x', 'y', 'value']);
