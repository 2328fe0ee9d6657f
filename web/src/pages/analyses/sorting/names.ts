// Sorting outcomes and times into the review's own names, with the steps that sort arms. Pure.
import type { Schemas } from '@evidenced/client';
import { idsOf, nameKey, sameName } from '../../../rules/analysis';
import { type Definition } from '../definition';
import type { Sorting, Step } from './sorting';
import type { TabStep } from './subjects';

export type NameSorting = Schemas['OutcomeSorting'];
export type NameList = 'outcomes' | 'times';
type Entry = Schemas['NameAssignment'];
type Reported = Schemas['SortableName'];

const entryOf = (entries: Entry[], name: string) => entries.find((each) => !each.studyId && sameName(each.name, name));

/** The group that a move to `to` means: the one that this name is in, unless the move dissolves that. */
function groupOf(entries: Entry[], to: string, moved: Set<string>): string {
  const current = entryOf(entries, to)?.sortedAs;
  return current && !moved.has(nameKey(current)) ? current : to;
}

/** A group follows the name that it is called after, so that no name is sorted as one that is sorted as a third. */
function move(entries: Entry[], names: string[], to: string | null, studyId?: string): Entry[] {
  const moved = new Set(names.map(nameKey));
  const leaving = studyId ? new Set<string>() : moved;
  const sortedAs = to === null ? undefined : groupOf(entries, to, leaving);
  const others = entries
    .filter((each) => each.studyId !== studyId || !moved.has(nameKey(each.name)))
    .map((each) => {
      const follows = each.sortedAs && leaving.has(nameKey(each.sortedAs));
      const namesGroup = sortedAs && !each.studyId && sameName(each.name, sortedAs);
      return follows || namesGroup ? { ...each, sortedAs } : each;
    });
  return [...others, ...names.map((name) => ({ name, studyId, sortedAs }))];
}

function applyToEntries(entries: Entry[], step: Step): Entry[] {
  if (step.kind === 'rename') return move(entries, [step.from], step.to);
  if (step.kind === 'move') return move(entries, step.names, step.to, step.studyId);
  return entries.filter(
    ({ name, studyId }) => studyId !== step.studyId || !step.names.some((each) => sameName(each, name)),
  );
}

export const applyNameSteps = (base: NameSorting, list: NameList, steps: Step[]): NameSorting => ({
  ...base,
  [list]: steps.reduce(applyToEntries, base[list]),
});

/** The definition in the review's present names, which the editor offers. */
export function withSortedNames(definition: Definition, sorting: NameSorting): Definition {
  const sorted = (list: NameList) => [
    ...new Set(definition[list].map((name) => entryOf(sorting[list], name)?.sortedAs ?? name)),
  ];
  return { ...definition, outcomes: sorted('outcomes'), times: sorted('times') };
}

/** With the ids of the names as the page showed them, in case an outcome was renamed since. */
export function withNameIds(sorting: NameSorting, forms: Schemas['AnalysedForm'][]): NameSorting {
  const offered = forms.flatMap(({ ids = [] }) => ids);
  const names = sorting.outcomes.flatMap(({ name, sortedAs = name }) => [name, sortedAs]);
  return offered.length > 0 ? { ...sorting, ids: idsOf(names, sorting.ids, offered) } : sorting;
}

/** A result without a time has an empty name, which cannot be sorted. */
export const sortable = (reported: Reported[]): Reported[] =>
  reported.filter(({ name }) => name.trim()).map((each) => ({ ...each, new: each.new || Boolean(each.suggestion) }));

/** Each new name is sorted as the service suggests, or else as itself. */
export function withSuggestions(stored: NameSorting, list: NameList, reported: Reported[]): NameSorting {
  const own = reported.filter((each) => each.new && !each.suggestion).map(({ name }) => ({ name, sortedAs: name }));
  const steps = reported.flatMap(({ name, suggestion }): Step[] =>
    suggestion ? [{ kind: 'move', names: [name], to: suggestion }] : [],
  );
  return applyNameSteps({ ...stored, [list]: [...stored[list], ...own] }, list, steps);
}

/** The steps of both tabs. Suggestions are accepted for the tab that is `shown`, and for the other if it has steps. */
export function applyTabSteps(
  base: NameSorting,
  steps: TabStep[],
  shown: NameList,
  reported: Record<NameList, Reported[]>,
): NameSorting {
  return (['outcomes', 'times'] as const).reduce((sorting, list) => {
    const own = steps.filter(({ path }) => path === list);
    if (list !== shown && own.length === 0) return sorting;
    return applyNameSteps(withSuggestions(sorting, list, sortable(reported[list])), list, own);
  }, base);
}

/** In the shape of the arms' sorting, which the pages show. A name without an entry is a group of its own. */
export function asGroups(entries: Entry[], reported: Reported[]): Sorting {
  const listed = new Set(entries.filter(({ studyId }) => !studyId).map(({ name }) => nameKey(name)));
  const own = reported
    .filter(({ name }) => !listed.has(nameKey(name)))
    .map(({ name }): Entry => ({ name, sortedAs: name }));
  const all = [...own, ...entries];
  const groups = new Map(all.flatMap(({ sortedAs }) => (sortedAs ? [[nameKey(sortedAs), sortedAs] as const] : [])));
  return {
    version: 0,
    interventions: [...groups].map(([id, name]) => ({ id, name })),
    arms: all.map(({ name, studyId, sortedAs }) => ({
      arm: name,
      studyId,
      interventionId: sortedAs && nameKey(sortedAs),
    })),
  };
}
