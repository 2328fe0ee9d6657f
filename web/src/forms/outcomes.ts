// The review's list of outcomes: the options of the question that measures `listedOutcome`. Pure.
import type { Option, Question } from '../extraction/tree';
import { OUTCOMES } from '../templates/outcome-table';
import { provisionalId, update } from './edit';

export type ListedOutcome = Option & { outcome: NonNullable<Option['outcome']> };

export const outcomeListOf = (questions: Question[]): Question | undefined =>
  questions.find(({ measures }) => measures === 'listedOutcome');

export const outcomesIn = (list: Question): ListedOutcome[] =>
  (list.options ?? []).filter((option): option is ListedOutcome => Boolean(option.outcome));

/** The option for outcomes that a reviewer adds stays last. */
export const withOutcomes = (questions: Question[], list: Question, outcomes: ListedOutcome[]): Question[] =>
  update(questions, list.id, { options: [...outcomes, ...(list.options ?? []).filter(({ outcome }) => !outcome)] });

/** Commas and semicolons separate, except the decimal comma of "1,5 years". */
export const parseTimes = (text: string): string[] => [
  ...new Set(
    text
      .split(/;|,(?!\d)|(?<!\d),/)
      .map((time) => time.trim())
      .filter(Boolean),
  ),
];

/** Appends the template under new ids: the form, or an earlier version of it, may use the template's own. */
export function withOutcomeTables(questions: Question[]): Question[] {
  const prefix = provisionalId();
  const added = (OUTCOMES.definition.questions as Question[]).map(({ id, unit, target, parent, ...rest }, index) => ({
    ...rest,
    id: prefix + id,
    section: index === 0 && questions.length > 0 ? 'Outcomes' : undefined,
    unit: unit && prefix + unit,
    target: target && prefix + target,
    parent: parent && { ...parent, questionId: prefix + parent.questionId },
  }));
  return [...questions, ...added];
}
