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

function answersText(restriction: Restriction, question: Question): string {
  const { from, to, choiceIds = [] } = restriction;
  if (from && to) return from === to ? from : `${from} to ${to}`;
  if (from || to) return from ? `at least ${from}` : `at most ${to}`;
  const choices = choicesOf(restriction, question);
  const labels = (isKept: boolean) =>
    choices.filter(({ id }) => choiceIds.includes(id) === isKept).map(({ label }) => label);
  const [kept, others] = [labels(true), labels(false)];
  if (kept.length <= Math.max(MOST_NAMED_CHOICES, others.length)) return kept.join(' or ');
  return others.length > 0 ? `any except ${others.join(' and ')}` : 'any';
}

/** As in the title of its result. */
export const keptText = (restriction: Restriction, question: Question): string =>
  [answersText(restriction, question), restriction.unanswered === 'kept' && 'not stated'].filter(Boolean).join(', or ');
