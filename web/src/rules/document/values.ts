// The lists of exports/values.json, with each item's earlier and present state side by side.
import { EFFECT_MEASURES } from '../effect-measures';

type Decimal = string | number;
export type Statistic = 'p' | 'i2' | 'tau2';
export type Size = 'studies' | 'participants' | 'events' | 'allStudies' | 'allParticipants' | 'allEvents';

export type Result = Partial<Record<Statistic | Size | 'lower' | 'upper', Decimal>> & {
  id: string;
  name: string;
  kind: string;
  main?: boolean;
  measure: string;
  per?: number;
  estimate: Decimal;
};
export type Count = { id: string; name: string; unit: string; n: number };
/** `isIncomplete`: the manuscript of that time printed results that the list lacks. */
export type Values = { results: Result[]; counts: Count[]; isIncomplete?: boolean };

/** `latest` is `after`, unless the item no longer exists. */
export type History<Item> = { before?: Item; after?: Item; latest: Item };

export function historiesOf<Item extends { id: string }>(before: Item[], after: Item[]): History<Item>[] {
  const histories = new Map<string, History<Item>>(before.map((item) => [item.id, { before: item, latest: item }]));
  for (const item of after) histories.set(item.id, { ...histories.get(item.id), after: item, latest: item });
  return [...histories.values()];
}

/** An absent limit is infinite, which only that of a number needed to treat can be. */
export const numbersOf = ({ estimate, lower = Infinity, upper = Infinity }: Result): number[] =>
  [estimate, lower, upper].map(Number);

/** What is printed of a result that has no limits: a test's p value, or the comparator's risk. */
export const loneNumberOf = ({ kind, measure, p, estimate }: Result): number | undefined =>
  kind === 'test' ? Number(p) : measure === 'comparator' ? Number(estimate) : undefined;

/** An outside result names its measure in words. */
export const measureNamed = (words: string) =>
  EFFECT_MEASURES.find(({ abbreviation, name }) => words === abbreviation || words.toLowerCase() === name);

export const isPooled = ({ kind }: Result): boolean => kind === 'total' || kind === 'subgroup';

/** Undefined if the measure has no value that means no effect. */
export function holdsNoEffect(result: Result): boolean | undefined {
  const none = result.measure === 'difference' ? 0 : measureNamed(result.measure)?.noEffect;
  const [, lower, upper] = numbersOf(result);
  return none === undefined ? undefined : lower! <= Number(none) && Number(none) <= upper!;
}
