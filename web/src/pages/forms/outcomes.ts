// The review's list of outcomes: the options of the question that measures `listedOutcome`. Pure.
import { FormTree, type Question } from '../../rules/tree';
import { templateOf, withIds, type Templates } from '../../rules/templates';
import { containerOf, inOrder, provisionalId, remove, update } from './edit';

export const outcomeListOf = (questions: Question[]): Question | undefined =>
  questions.find(({ measures }) => measures === 'listedOutcome');

/** `questions` with the list that the Protocol saved in `stored`, unless they have changed that of `base` themselves. */
export function withStoredOutcomes(questions: Question[], base: Question[], stored: Question[]): Question[] {
  const [own, before, now] = [questions, base, stored].map(outcomeListOf);
  const isUntouched = own?.id === before?.id && JSON.stringify(own?.options) === JSON.stringify(before?.options);
  return own && now?.id === own.id && isUntouched ? update(questions, own.id, { options: now.options }) : questions;
}

/** Of the sample form, which old projects began with. */
const SAMPLE_OUTCOMES = [
  { id: 'outcome', label: 'Outcomes', kind: 'unit' },
  { id: 'outcomeArm', label: 'Measured in', kind: 'reference' },
  { id: 'results', label: 'Results', kind: 'series' },
];

const isFromSample = ({ id, label, kind, measures }: Question): boolean =>
  !measures && SAMPLE_OUTCOMES.some((sample) => sample.id === id && sample.label === label && sample.kind === kind);

/** The sample form's group of outcomes, unless the lead has built on it. */
export function replacedByTables(questions: Question[]): Question | undefined {
  const group = questions.find(({ id }) => id === 'outcome');
  if (!group || questions.some(({ target }) => target === group.id)) return undefined;
  return [group, ...inOrder(new FormTree(questions, []), group.id)].every(isFromSample) ? group : undefined;
}

/** The template under new ids: the form, or an earlier version of it, may use the template's own. */
function tableQuestions(templates: Templates, existing: Question[], arms?: Question): Question[] {
  const prefix = provisionalId();
  const idOf = (id: string) => (id === arms?.id ? id : prefix + id);
  return withIds(templateOf(templates, 'outcomes').questions, idOf).map((question) => {
    if (question.id === arms?.id) return { ...arms, section: undefined, measures: 'arm' };
    const isTaken = question.measures === 'design' && existing.some(({ label }) => label === question.label);
    return isTaken ? { ...question, label: 'Arrangement of the arms' } : question;
  });
}

const conditionOf = (questions: Question[], measure: Question['measures']) =>
  questions.find(({ measures, parent }) => measures === measure && parent)?.parent;

/** Some old tables ask for a subgroup only in rows without an arm. Undefined if nothing is missing. */
export function withArmSubgroups(questions: Question[]): Question[] | undefined {
  const subgroup = questions.find(({ measures }) => measures === 'subgroup');
  const [own, ofArms] = [subgroup?.parent, conditionOf(questions, 'arm')];
  if (!subgroup || !own?.anyOf || !ofArms?.anyOf || own.questionId !== ofArms.questionId) return undefined;
  const anyOf = [...new Set([...own.anyOf, ...ofArms.anyOf])];
  return anyOf.length > own.anyOf.length ? update(questions, subgroup.id, { parent: { ...own, anyOf } }) : undefined;
}

const TESTS = [
  { measures: 'pValue', label: 'p', help: 'The exact two-sided p of the comparison.', min: '0', max: '1' },
  { measures: 'tValue', label: 't', help: 'The t or z of the comparison.' },
] as const;

/** Asks for p and t beside means and estimates. Undefined if the tables do already, or have no condition to copy. */
export function withTests(questions: Question[]): Question[] | undefined {
  const [mean, estimate] = ['mean', 'estimate'].map((name) => questions.find(({ measures }) => measures === name));
  const isAsked = questions.some(({ measures }) => measures === 'pValue' || measures === 'tValue');
  if (isAsked || !mean?.parent?.anyOf) return undefined;
  const isBeside = estimate?.unit === mean.unit && estimate?.parent?.questionId === mean.parent.questionId;
  const anyOf = [...new Set([...mean.parent.anyOf, ...((isBeside && estimate?.parent?.anyOf) || [])])];
  const added = TESTS.map(({ help, ...test }): Question => ({
    ...test,
    id: provisionalId(),
    kind: 'decimal',
    help: `${help} Needed only without an SD, SE or interval. For arms, enter it beside the treated one.`,
    unit: mean.unit,
    parent: { ...mean.parent!, anyOf },
  }));
  return inOrder(new FormTree([...questions, ...added], []));
}

/** Adds a choice to each result's row, for the lead to reword. Undefined if the rows have a description already. */
export function withRowQuestion(questions: Question[]): Question[] | undefined {
  const { unit } = questions.find(({ measures }) => measures === 'mean' || measures === 'estimate') ?? {};
  if (!unit || questions.some((question) => question.unit === unit && !question.measures)) return undefined;
  const options = ['First task', 'Second task'].map((label) => ({ id: provisionalId(), label }));
  const added: Question = { id: provisionalId(), kind: 'choice', label: 'Task', unit, options };
  return inOrder(new FormTree([...questions, added], []));
}

/** Some old tables ask for the direction of benefit only for unlisted outcomes. Undefined for others. */
export function withOwnDirections(questions: Question[]): Question[] | undefined {
  const list = outcomeListOf(questions);
  const direction = questions.find(({ measures }) => measures === 'direction');
  if (!list || direction?.parent?.questionId !== list.id) return undefined;
  return update(questions, direction.id, { parent: undefined, unit: containerOf(new FormTree(questions, []), list) });
}

/** The tables use the sample form's arms, and go where those are. In another form they come last. */
export function withOutcomeTables(questions: Question[], templates: Templates): Question[] {
  const replaced = replacedByTables(questions);
  const kept = replaced ? remove(questions, replaced.id) : questions;
  const arms = kept.find(
    ({ id, kind, unit, parent, measures }) => id === 'arm' && kind === 'unit' && !unit && !parent && !measures,
  );
  const added = tableQuestions(templates, kept, arms);
  const headed = (section?: string) => update(added, added[0]!.id, { section });
  if (!arms) return [...kept, ...headed(kept.length > 0 ? 'Outcomes' : undefined)];
  const merged = kept.flatMap((question) => (question === arms ? headed(arms.section) : question));
  return inOrder(new FormTree(merged, []));
}
