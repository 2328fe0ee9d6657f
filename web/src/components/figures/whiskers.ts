// What whiskers can show, and the numbers that each click on one bar gives. Pure.
import { readMark, type Axis, type Mark, type Point } from '../../rules/chart';
import type { Question } from '../../rules/tree';

/** Its message is for the user. */
export class MarkError extends Error {}

export type Measure = NonNullable<Question['measures']>;
/** Without a measure, it is the bar's own value. */
export type Marked = { measure?: Measure; mark: Mark };
/** `measures` is one length, or pairs of a lower and an upper end. `clicks` follow the click on the bar. */
type Kind = { label: string; measures: Measure[]; clicks: string[] };

const END = ['the end of its whisker'];
const ENDS = ['one end of its whisker', 'the other end of its whisker'];
const BOX = ['one quartile', 'the other quartile'];

export type Whiskers = 'sd' | 'se' | 'ci' | 'halfCi' | 'quartiles' | 'range' | 'box' | 'none';

export const WHISKERS: Record<Whiskers, Kind> = {
  sd: { label: 'SD', measures: ['sd'], clicks: END },
  se: { label: 'SE or SEM', measures: ['se'], clicks: END },
  halfCi: { label: 'CI, symmetric', measures: ['ciLower', 'ciUpper'], clicks: END },
  ci: { label: 'CI, both ends', measures: ['ciLower', 'ciUpper'], clicks: ENDS },
  quartiles: { label: 'Quartiles', measures: ['q1', 'q3'], clicks: BOX },
  range: { label: 'Range', measures: ['minimum', 'maximum'], clicks: ENDS },
  box: { label: 'Quartiles and range', measures: ['q1', 'q3', 'minimum', 'maximum'], clicks: [...BOX, ...ENDS] },
  none: { label: 'None, or not stated', measures: [], clicks: [] },
};

export const isOfWhisker = ({ measures }: Question): boolean =>
  Object.values(WHISKERS).some((kind) => kind.measures.includes(measures!));

/** What the whiskers of a bar's own number can be. */
export function whiskersOf({ kind, measures }: Question): Whiskers[] {
  if (measures === 'median') return ['quartiles', 'range', 'box', 'none'];
  if (measures === 'estimate') return ['ci', 'none'];
  return kind === 'series' || measures === 'mean' || !measures ? ['sd', 'se', 'halfCi', 'ci', 'none'] : ['none'];
}

/** The numbers that the last of a bar's `points` adds. The first point is the bar's own. */
export function numbersOf(axis: Axis, whiskers: Whiskers, points: Point[]): Marked[] {
  const [centre, point] = [points[0]!, points.at(-1)!];
  const { measures, clicks } = WHISKERS[whiskers];
  if (points.length === 1) return [{ mark: point }];
  const side = (end: Point) => Math.sign(readMark(axis, end) - readMark(axis, centre));
  if (clicks.length === 1 && side(point) === 0)
    throw new MarkError('This whisker has no length. Zoom in, or skip it if it is hidden.');
  if (measures.length === 1) return [{ measure: measures[0], mark: { ...point, from: centre } }];
  if (whiskers === 'halfCi' && axis.logarithmic)
    throw new MarkError('On a logarithmic axis, one end does not give the other. Choose “CI, both ends”.');
  if (whiskers !== 'halfCi' && points.length % 2 === 0) return [];
  const other = whiskers === 'halfCi' ? { x: 2 * centre.x - point.x, y: 2 * centre.y - point.y } : points.at(-2)!;
  if (side(point) * side(other) > 0)
    throw new MarkError('Both ends are on the same side of the first mark. Click the opposite end, or undo.');
  return [other, point]
    .sort((a, b) => readMark(axis, a) - readMark(axis, b))
    .map((mark, at) => ({ measure: measures[Math.max(0, points.length - 3) + at], mark }));
}
