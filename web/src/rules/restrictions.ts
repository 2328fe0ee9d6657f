// The answers that an analysis is restricted to. Pure.
import type { Schemas } from '@evidenced/client';

export type Restriction = Schemas['AnalysisRestriction'];
export type Question = Schemas['ModeratorQuestion'];

/** The question's choices, and the kept ones that it no longer offers, so that they can be unticked. */
export function choicesOf({ choiceIds: kept = [] }: Restriction, { choices, choiceIds = [] }: Question) {
  const ids = [...new Set([...choiceIds, ...kept])];
  return ids.map((id, at) => ({ id, label: choices[at] ?? 'No longer available' }));
}

const MOST_NAMED_CHOICES = 3;

/** Short enough for a button. */
export function keptText(restriction: Restriction, question: Question): string {
  const { from, to, choiceIds = [] } = restriction;
  if (from && to) return from === to ? from : `${from} to ${to}`;
  if (from || to) return from ? `at least ${from}` : `at most ${to}`;
  const kept = choicesOf(restriction, question).filter(({ id }) => choiceIds.includes(id));
  return kept.length > MOST_NAMED_CHOICES ? `${kept.length} answers` : kept.map(({ label }) => label).join(' or ');
}
