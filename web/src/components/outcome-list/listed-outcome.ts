// An entry in the review's list of outcomes. Pure.
import { foldName } from '../../rules/folding';
import type { Option } from '../../rules/tree';

export type ListedOutcome = Option & { outcome: NonNullable<Option['outcome']> };

const distinctParts = (text: string, separator: RegExp): string[] => [
  ...new Set(
    text
      .split(separator)
      .map((part) => part.trim())
      .filter(Boolean),
  ),
];

/** Commas and semicolons separate, except the decimal comma of "1,5 years". */
export const parseTimes = (text: string): string[] => distinctParts(text, /;|,(?!\d)|(?<!\d),/);

export const parseSubgroups = (text: string): string[] => distinctParts(text, /\n/);

const MOST_TIMES = 20;

/** The first list of a review, without its empty rows and with readable ids. Throws if a row needs correcting. */
export function firstOutcomes(rows: ListedOutcome[]): ListedOutcome[] {
  const names = rows.map(({ label }) => foldName(label));
  return rows.flatMap(({ label: typed, outcome }, at) => {
    const label = typed.trim();
    const { unit, direction, times = [] } = outcome;
    if (!label && (unit || direction || times.length > 0)) throw new Error(`Give outcome ${at + 1} a name.`);
    if (!label) return [];
    if (names.indexOf(names[at]!) < at) throw new Error(`“${label}” is listed twice.`);
    if (times.length > MOST_TIMES) throw new Error(`List at most ${MOST_TIMES} time points for “${label}”.`);
    return { id: `outcome_${at + 1}`, label, outcome };
  });
}
