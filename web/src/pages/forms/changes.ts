// The differences between two versions of a form, in plain words. Pure.
import type { Schemas } from '@evidenced/client';
import { haveSameMeaning } from '../../rules/outcome-meaning';
import { countsAs } from '../../rules/appraisal';
import type { Option, Question } from '../../rules/tree';
import { hasOptions, KINDS, nameOf } from './edit';

type Change = Schemas['QuestionChange'];

const quoted = (options: Option[]) => options.map(({ label }) => `“${label}”`).join(', ');

const optionsOnlyIn = (one: Question, other: Question): Option[] =>
  (one.options ?? []).filter(({ id }) => !other.options?.some((option) => option.id === id));

function describeOutcome({ label, outcome }: Option, before?: Option['outcome']): string[] {
  if (!outcome || !before || JSON.stringify(outcome) === JSON.stringify(before)) return [];
  return outcome.unit === before.unit && haveSameMeaning(outcome, before)
    ? [`“${label}” has another table, rank, time points, subgroups or name of its event from now on.`]
    : [
        `“${label}” has another unit, event or direction of benefit, also in earlier results and their plots. No number is converted.`,
      ];
}

function isRatedAnew(old: Option, after: Question): boolean {
  const now = after.options?.find(({ id }) => id === old.id) ?? old;
  return (
    Boolean(old.rating ?? now.rating) && (countsAs(old) !== countsAs(now) || old.rating?.points !== now.rating?.points)
  );
}

function describeOptions(before: Question, after: Question): string {
  const added = optionsOnlyIn(after, before);
  const removed = optionsOnlyIn(before, after);
  const reworded = (before.options ?? []).flatMap((old) => {
    const label = after.options?.find(({ id }) => id === old.id)?.label ?? old.label;
    return label === old.label ? [] : `“${old.label}” now reads “${label}”, also in earlier answers.`;
  });
  const outcomes = (after.options ?? []).flatMap((option) =>
    describeOutcome(option, before.options?.find(({ id }) => id === option.id)?.outcome),
  );
  const sentences = [
    added[0] && `Added ${quoted(added)}.`,
    removed[0] && `Removed ${quoted(removed)}.`,
    ...reworded,
    ...outcomes,
    before.options?.some((old) => isRatedAnew(old, after)) &&
      'What an option counts as, or its points, have changed, also in earlier answers.',
  ];
  return sentences.filter(Boolean).join(' ') || 'The options are in a new order.';
}

function describeMember(member: string, before: Question, after: Question): string {
  const again = 'Reviewers who update their form answer it again.';
  const sentences: Record<string, string> = {
    label: `It was worded “${before.label}”.`,
    help: 'The guidance has changed.',
    section: after.section ? `It begins the section “${after.section}”.` : 'It no longer begins a section.',
    kind: `The type is now “${KINDS[after.kind]}”. ${again}`,
    required: after.required ? 'It is now required.' : 'It is now optional.',
    options: describeOptions(before, after),
    min: 'The allowed range has changed.',
    max: 'The allowed range has changed.',
    maxLength: 'The allowed length has changed.',
    parent: 'It is shown under another condition.',
    unit: 'Its group has changed.',
    split: `It ${after.split ? 'now repeats' : 'no longer repeats'} questions for each option. ${again}`,
    target: `It links to another group. ${again}`,
    measures: 'What it measures has changed.',
    itemCode: 'Its short name in the figures has changed.',
    guide: 'Its reading tips or search terms have changed.',
    toolId: 'It belongs to another appraisal tool.',
    tool: 'The description or the cut-offs of its appraisal tool have changed, also for earlier answers.',
  };
  return sentences[member] ?? 'Another setting has changed.';
}

const removalsFirst = (changes: Change[]): Change[] => [
  ...changes.filter(({ after }) => !after),
  ...changes.filter(({ after }) => after),
];

/** The changed questions, as they were and as they will be. */
export const sidesOf = (changes: Change[]): [Question[], Question[]] => [
  changes.flatMap(({ before }) => before ?? []),
  changes.flatMap(({ after }) => after ?? []),
];

/** Tips take no answers, so no completed form needs another look. */
export const changesOnlyGuides = (changes: Change[]): boolean =>
  changes.length > 0 && changes.every(({ members }) => members?.join() === 'guide');

export function describeChange({ before, after, members = [] }: Change): string {
  if (!before) return after?.required ? 'Added, and required.' : 'Added.';
  if (!after) return 'Removed. Earlier answers stay stored.';
  return [...new Set(members.map((member) => describeMember(member, before, after)))].join(' ');
}

/** Each question with its change. A tool that only gave up some of its studies to another has one row. */
export function changeRows(changes: Change[], questions: Question[]): [string, string][] {
  const listedTools = new Set<string>();
  return removalsFirst(changes).flatMap((change): [string, string][] => {
    const { before, after, members = [] } = change;
    const toolId = before && members.join() === 'parent' ? after?.toolId : undefined;
    const { tool } = questions.find((each) => toolId && each.toolId === toolId && each.tool) ?? {};
    const isOfWholeTool =
      toolId &&
      questions.every(
        (each) => each.toolId !== toolId || JSON.stringify(each.parent) === JSON.stringify(after?.parent),
      );
    if (!toolId || !tool || !isOfWholeTool) return [[nameOf(after ?? before), describeChange(change)]];
    if (listedTools.has(toolId)) return [];
    listedTools.add(toolId);
    return [[tool.name, 'The studies that this tool is used for have changed.']];
  });
}

/** The removed options whose answers can be moved to another option. */
export function mappableOptions(changes: Change[], shared: string[]): { question: Question; option: Option }[] {
  return changes.flatMap(({ before, after }) =>
    before &&
    after &&
    before.kind === after.kind &&
    hasOptions(after.kind) &&
    !before.split &&
    !after.split &&
    !shared.includes(after.id)
      ? optionsOnlyIn(before, after).map((option) => ({ question: after, option }))
      : [],
  );
}

/** Whether results that are already extracted may be read differently. */
export function touchesResults({ before, after, members = [] }: Change): boolean {
  if (!before || !(before.measures || after?.measures)) return false;
  if (!after || members.some((member) => ['kind', 'measures', 'unit', 'target'].includes(member))) return true;
  return (before.options ?? []).some(
    (old) => !after.options?.some((option) => option.id === old.id && haveSameMeaning(option.outcome, old.outcome)),
  );
}
