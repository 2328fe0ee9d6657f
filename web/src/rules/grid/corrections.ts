// The reviewer's corrections to a mapping. One correction also holds for the rows or columns that are alike. Pure.
import type { Format } from '../outcome-table';
import { isValue, shapeOf, type Grid } from './grid';
import { cellsOf, type Axis, type Facet, type Mapping, type Meaning } from './mapping';

/** A row, a column or the whole table. */
export type Position = { axis: Axis; at: number };

export const meaningsOn = (mapping: Mapping, axis: Axis): Meaning[] =>
  axis === 'table' ? [mapping.table] : mapping[axis];

export function changed(
  mapping: Mapping,
  axis: Axis,
  change: (meaning: Meaning, at: number) => Partial<Meaning> | false,
): Mapping {
  const meanings = meaningsOn(mapping, axis).map((meaning, at) => ({ ...meaning, ...change(meaning, at) }));
  return { ...mapping, [axis]: axis === 'table' ? meanings[0] : meanings };
}

/**
 * Those with the same printed name get the new name too, unless it is another heading's: then this one was put under
 * the wrong heading. Naming a row or column takes it.
 */
export function renamed(mapping: Mapping, { axis, at }: Position, facet: Facet, name: string): Mapping {
  const all = meaningsOn(mapping, axis);
  const own = all[at]!;
  const isAlike = (other: Meaning) =>
    own.printed[facet] !== '' && other.printed[facet] === own.printed[facet] && other[facet] === own[facet];
  const isAlone = own[facet] !== '' && all.some((other) => other[facet] === name);
  const isTaken = (other: Meaning) =>
    other.isTaken || other === own || !all.some((each) => isAlike(each) && each.isTaken);
  return changed(
    mapping,
    axis,
    (other) => (other === own || (isAlike(other) && !isAlone)) && { [facet]: name, isTaken: isTaken(other) },
  );
}

/** `open` are the outcomes' rows or columns that have no format yet. Those of them that are printed alike get it too. */
export function withFormat(
  grid: Grid,
  mapping: Mapping,
  { axis, at }: Position,
  format: Format | undefined,
  open: number[],
): Mapping {
  const outline = (index: number) => {
    const texts =
      axis === 'table'
        ? []
        : cellsOf(grid, axis, index)
            .map(({ text }) => text)
            .filter(isValue);
    const first = texts.find((text) => shapeOf(text) !== 'single') ?? texts[0] ?? '';
    // A whole number before brackets may be a count.
    return `${shapeOf(first)} ${shapeOf(first) === 'bracket' && /^[\d,]+ ?[([]/.test(first)}`;
  };
  const { outcome } = meaningsOn(mapping, axis)[at]!;
  const follows = (index: number) => open.includes(at) && open.includes(index) && outline(index) === outline(at);
  return changed(mapping, axis, (other, index) => (other.outcome === outcome || follows(index)) && { format });
}
