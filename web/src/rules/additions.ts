// What a later version of a form adds for a study that is already extracted. Pure.
import type { Place } from '@evidenced/client';
import { isArmSize } from './arm-copies';
import { count } from './format';
import { quotedLabels, type FormTree, type Option, type Question } from './tree';

export type Additions = {
  /** The questions that are new, or whose earlier answers no longer suffice. */
  questions: Question[];
  /** Those of `questions` that only have another condition. */
  reconditioned: Question[];
  /** The listed outcomes that are new, or have a new subgroup. */
  outcomes: Option[];
};

const isList = ({ measures }: Question) => measures === 'listedOutcome';
const outcomesOf = (questions: Question[]): Option[] =>
  questions.filter(isList).flatMap(({ options = [] }) => options.filter(({ outcome }) => outcome));

export const addedOutcomes = (before: Option[], after: Option[]): Option[] =>
  after.filter(({ id, outcome }) => {
    const old = before.find((each) => each.id === id);
    return !old || outcome?.subgroups?.some((name) => !old.outcome?.subgroups?.includes(name));
  });

const shapeOf = ({ kind, split, target, unit }: Question) => JSON.stringify([kind, Boolean(split), target, unit]);

export function additionsBetween(before: Question[], after: Question[]): Additions {
  const earlier = new Map(before.map((question) => [question.id, question]));
  const isNew = (question: Question) => {
    const old = earlier.get(question.id);
    return !old || shapeOf(old) !== shapeOf(question) || (question.required && !old.required);
  };
  const questions = after
    .filter((question) => question.required || !isArmSize(question))
    .filter(
      (question) =>
        isNew(question) || JSON.stringify(question.parent) !== JSON.stringify(earlier.get(question.id)!.parent),
    );
  return {
    questions,
    reconditioned: questions.filter((question) => question.parent && !isNew(question)),
    outcomes: addedOutcomes(outcomesOf(before), outcomesOf(after)),
  };
}

export const hasAdditions = ({ questions, outcomes }: Additions): boolean => questions.length + outcomes.length > 0;

/** In sentences. Names a new group, but not the questions inside it. */
export function describeAdditions({ questions, reconditioned, outcomes }: Additions): string {
  const added = questions.filter((question) => !reconditioned.includes(question));
  const named = [...outcomes, ...added.filter(({ unit }) => !added.some(({ id }) => id === unit))];
  return [
    named.length > 0 && `Added to the form: ${quotedLabels(named)}.`,
    reconditioned.length > 0 &&
      `${count(reconditioned.length, 'earlier question is', 'earlier questions are')} now asked under another condition.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** The form as a successor sees it: of the top-level questions, only the additions can be required. */
export const requiringOnly = (questions: Question[], additions: Additions): Question[] =>
  questions.map((each) => (each.unit || additions.questions.includes(each) ? each : { ...each, required: false }));

/** The published list's names, units and subgroups apply to every version, so a form on an earlier one shows them too. */
export function withPublishedOutcomes(questions: Question[], published: Question[]): Question[] {
  const latest = new Map(outcomesOf(published).map(({ id, label, outcome }) => [id, { label, outcome }]));
  const updated = (option: Option) => ({ ...option, ...latest.get(option.id) });
  return questions.map((each) => (isList(each) ? { ...each, options: each.options?.map(updated) } : each));
}

const rootOf = (tree: FormTree, question: Question): string => tree.frame(question)[0] ?? question.id;

/** Whether the top-level question around this one is new, or has a new question inside. It is then shown whole. */
export const hasNewQuestion = (tree: FormTree, { questions }: Additions, question: Question): boolean =>
  questions.some((added) => rootOf(tree, added) === rootOf(tree, question));

/** Whether an addition is asked only under an answer inside this top-level question. That answer may be missing. */
function decidesAddition(tree: FormTree, { questions, outcomes }: Additions, root: string): boolean {
  const dependsOnRoot = ({ parent, unit }: Question): boolean => {
    const group = tree.questions.get(unit ?? '');
    const decider = parent && tree.questions.get(parent.questionId);
    if (group && dependsOnRoot(group)) return true;
    return decider !== undefined && (rootOf(tree, decider) === root || dependsOnRoot(decider));
  };
  const lists = outcomes.length > 0 ? [...tree.questions.values()].filter(isList) : [];
  return [...questions, ...lists.filter((list) => rootOf(tree, list) !== root)].some(dependsOnRoot);
}

const listIn = (tree: FormTree, root: string) =>
  [...tree.questions.values()].find((each) => isList(each) && rootOf(tree, each) === root);

export const showsRoot = (tree: FormTree, additions: Additions, root: Question): boolean =>
  hasNewQuestion(tree, additions, root) ||
  decidesAddition(tree, additions, root.id) ||
  (additions.outcomes.length > 0 && listIn(tree, root.id) !== undefined);

/** An outcome that the reviewer named is shown too, because it may be the one that was added. */
export const showsOutcome = ({ outcomes }: Additions, listed?: Option): boolean =>
  !listed?.outcome || outcomes.some(({ id }) => id === listed.id);

/** Whether a form that shows only the additions shows this place. */
export function showsPlace(tree: FormTree, additions: Additions, { question: id, path }: Place): boolean {
  const question = tree.questions.get(id);
  if (!question || hasNewQuestion(tree, additions, question)) return true;
  if (decidesAddition(tree, additions, rootOf(tree, question))) return true;
  const list = listIn(tree, rootOf(tree, question));
  if (!list || additions.outcomes.length === 0) return false;
  const chosen = tree.answerAt({ question: list.id, path: path?.slice(0, tree.frame(list).length) })?.value;
  return showsOutcome(
    additions,
    list.options?.find((option) => option.id === chosen),
  );
}
