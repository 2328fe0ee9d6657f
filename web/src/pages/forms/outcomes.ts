// The review's list of outcomes: the options of the question that measures `listedOutcome`. Pure.
import { FormTree, type Option, type Question } from '../../rules/tree';
import { SAMPLE_QUESTIONS } from '../../components/stages/template';
import { OUTCOMES } from '../../templates/outcome-table';
import { inOrder, provisionalId, remove, update } from './edit';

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

const isFromSample = ({ id, label, kind, measures }: Question): boolean =>
  !measures && SAMPLE_QUESTIONS.some((sample) => sample.id === id && sample.label === label && sample.kind === kind);

/** The sample form's group of outcomes, unless the lead has built on it. */
export function replacedByTables(questions: Question[]): Question | undefined {
  const group = questions.find(({ id }) => id === 'outcome');
  if (!group || questions.some(({ target }) => target === group.id)) return undefined;
  return [group, ...inOrder(new FormTree(questions, []), group.id)].every(isFromSample) ? group : undefined;
}

/** The template under new ids: the form, or an earlier version of it, may use the template's own. */
function tableQuestions(existing: Question[], arms?: Question): Question[] {
  const prefix = provisionalId();
  const idOf = (id: string) => (id === arms?.id ? id : prefix + id);
  return (OUTCOMES.definition.questions as Question[]).map(({ id, label, unit, target, parent, ...rest }) => {
    if (id === arms?.id) return { ...arms, section: undefined, measures: 'arm' };
    const isTaken = id === 'design' && existing.some((other) => other.label === label);
    return {
      ...rest,
      id: idOf(id),
      label: isTaken ? 'Arrangement of the arms' : label,
      unit: unit && idOf(unit),
      target: target && idOf(target),
      parent: parent && { ...parent, questionId: idOf(parent.questionId) },
    };
  });
}

/** The tables use the sample form's arms, and go where those are. In another form they come last. */
export function withOutcomeTables(questions: Question[]): Question[] {
  const replaced = replacedByTables(questions);
  const kept = replaced ? remove(questions, replaced.id) : questions;
  const arms = kept.find(
    ({ id, kind, unit, parent, measures }) => id === 'arm' && kind === 'unit' && !unit && !parent && !measures,
  );
  const added = tableQuestions(kept, arms);
  const headed = (section?: string) => update(added, added[0]!.id, { section });
  if (!arms) return [...kept, ...headed(kept.length > 0 ? 'Outcomes' : undefined)];
  const merged = kept.flatMap((question) => (question === arms ? headed(arms.section) : question));
  return inOrder(new FormTree(merged, []));
}
