// The mean of reviewers' readings of one figure, where they differ only as two careful readings do. Pure.
import type { Schemas } from '@evidenced/client';
import { gives, lengthOf, perUnit, type Mark } from './chart';
import { mergeQuotes } from './quote';
import { fixed } from './rounding';
import type { Answer, Value } from './tree';

export type Given = Pick<Answer, 'value' | 'notes' | 'quotes'>;
type SeriesPoint = Schemas['AnswerPoint'];

const SHARE_OF_AXIS = 0.01;
/** In page units. Marks that are farther apart are in different panels, whatever their values. */
const SAME_PANEL = 1500;

/** `numbers` has each reviewer's, and `isOwn` selects the marks that they may come from. */
function meanOf(all: Given[], numbers: (string | number)[], isOwn: (mark: Mark) => boolean): string | undefined {
  const sources = all.flatMap(({ quotes }, at) =>
    (quotes ?? [])
      .flatMap(({ sha256, page, figure }) => figure?.marks.map((mark) => ({ sha256, page, figure, mark })) ?? [])
      .filter(({ figure, mark }) => isOwn(mark) && gives(figure, mark, numbers[at]!))
      .slice(0, 1),
  );
  if (sources.length < all.length) return undefined;
  // The axis is at least as long as the widest pair of ticks.
  const { sha256, page, figure, mark } = sources.sort((a, b) => lengthOf(b.figure) - lengthOf(a.figure))[0]!;
  const isOnePlace = sources.every(
    (other) =>
      other.sha256 === sha256 &&
      other.page === page &&
      Math.hypot(other.mark.x - mark.x, other.mark.y - mark.y) < SAME_PANEL,
  );
  const values = numbers.map(Number);
  const share = (Math.max(...values) - Math.min(...values)) / (lengthOf(figure) * perUnit(figure, mark));
  if (!isOnePlace || Number(fixed(share, 9)) > SHARE_OF_AXIS) return undefined;
  // With the readings' own decimals, the mean of 14 and 15 would be 15.
  const decimals = 1 + Math.max(...numbers.map((number) => String(number).split('.')[1]?.length ?? 0));
  return fixed(values.reduce((sum, value) => sum + value) / values.length, decimals).replace(/\.?0$/, '');
}

function meanPoint(all: Given[], points: SeriesPoint[]): SeriesPoint | undefined {
  const mean = { ...points[0]! };
  for (const field of ['average', 'error'] as const) {
    const numbers = points.flatMap((point) => point[field] || []);
    if (numbers.length === 0) continue;
    if (numbers.length < all.length) return undefined;
    if (new Set(numbers.map(Number)).size === 1) continue;
    const value = meanOf(
      all,
      numbers,
      ({ from, time }) => Number(time) === Number(mean.time) && !from === (field === 'average'),
    );
    if (value === undefined) return undefined;
    mean[field] = value;
  }
  return mean;
}

function meanValue(all: Given[]): Value | undefined {
  const values = all.map(({ value }) => value);
  if (values.every((value) => typeof value === 'string' || typeof value === 'number')) {
    const mean = meanOf(all, values, () => true);
    return mean && typeof values[0] === 'number' ? Number(fixed(Number(mean), 0)) : mean;
  }
  const points = values.flat().filter((item) => typeof item === 'object');
  const times = [...new Set(points.map(({ time }) => Number(time)))];
  const means = times.flatMap(
    (at) =>
      meanPoint(
        all,
        points.filter(({ time }) => Number(time) === at),
      ) ?? [],
  );
  return means.length > 0 && means.length === times.length ? means : undefined;
}

/** With everybody's marks and notes. Undefined unless each number that differs is within 1 % of the axis. */
export function meanOfReadings(all: Given[]): Given | undefined {
  const value = all.length > 1 ? meanValue(all) : undefined;
  if (value === undefined) return undefined;
  const notes = [...new Set(all.flatMap((given) => given.notes || []))].join('\n') || null;
  return { value, notes, quotes: mergeQuotes(all.map(({ quotes }) => quotes ?? [])) };
}
