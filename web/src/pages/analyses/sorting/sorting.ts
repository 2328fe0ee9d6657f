// Sorting arms into interventions. Pure.
import type { Schemas } from '@evidenced/client';
import { interventionNamed, nameKey, withIntervention } from '../../../rules/analysis';
import { compareNames, groupBy } from '../../../rules/tree';
import { type Analysis } from '../definition';
import { armText } from '../wording';

export type Sorting = Schemas['ArmSorting'];
/** A reported arm. The pages show outcomes and times in the same shape. */
export type Arm = Schemas['SortableName'] & { control?: boolean };
/** Without an intervention, the arms that are not analysed. */
export type Group = { intervention?: Schemas['Intervention']; arms: Arm[] };

/** Steps use the interventions' names, so they also apply to a colleague's sorting, whose new ids may mean something else. */
export type Step =
  | { kind: 'move'; names: string[]; studyId?: string; armKey?: string; to: string | null }
  | { kind: 'rename'; from: string; to: string }
  | { kind: 'dropException'; names: string[]; studyId: string };

export const NOT_ANALYSED = 'Not analysed';

export function applyStep(sorting: Sorting, step: Step): Sorting {
  if (step.kind === 'rename') {
    const renamed = interventionNamed(sorting, step.from);
    return {
      ...sorting,
      interventions: sorting.interventions.map((each) => (each === renamed ? { ...each, name: step.to } : each)),
    };
  }
  const { studyId } = step;
  const moved = new Set(step.names.map(nameKey));
  const others = sorting.arms.filter((each) => each.studyId !== studyId || !moved.has(nameKey(each.arm)));
  if (step.kind === 'dropException') return { ...sorting, arms: others };
  const next = step.to === null ? sorting : withIntervention(sorting, step.to);
  const interventionId = step.to === null ? undefined : interventionNamed(next, step.to)?.id;
  const key = step.armKey ? { armKey: step.armKey } : {};
  const kept = others.filter((each) => !each.armKey || each.armKey !== step.armKey || each.studyId !== studyId);
  return { ...next, arms: [...kept, ...step.names.map((arm) => ({ arm, studyId, interventionId, ...key }))] };
}

export const comparedIds = (analyses: Analysis[]) =>
  analyses.flatMap(({ definition }) => [definition.interventionId, definition.comparatorId]);

/** Moving all arms of a compared intervention to a new name renames it, so that its analyses keep their studies. */
function renamedFor(step: Step, sorting: Sorting, analyses: Analysis[]): Sorting {
  if (step.kind !== 'move' || step.to === null || interventionNamed(sorting, step.to)) return sorting;
  const after = applyStep(sorting, step);
  const hasArms = ({ arms }: Sorting, id: string) => arms.some(({ interventionId }) => interventionId === id);
  const compared = new Set(comparedIds(analyses));
  const emptied = sorting.interventions.filter(
    ({ id }) => compared.has(id) && hasArms(sorting, id) && !hasArms(after, id),
  );
  return emptied.length === 1 ? applyStep(sorting, { kind: 'rename', from: emptied[0]!.name, to: step.to }) : sorting;
}

/** An intervention goes with its last arm, unless an analysis compares it. */
export function applySteps(base: Sorting, steps: Step[], analyses: Analysis[]): Sorting {
  return steps.reduce((before, step) => {
    const sorting = applyStep(renamedFor(step, before, analyses), step);
    const used = new Set([...comparedIds(analyses), ...sorting.arms.map(({ interventionId }) => interventionId)]);
    return { ...sorting, interventions: sorting.interventions.filter(({ id }) => used.has(id)) };
  }, base);
}

/** In alphabetical order, which brings similar spellings together. */
export function groupsOf(sorting: Sorting, arms: Arm[]): Group[] {
  const ids = new Map(
    sorting.arms.filter(({ studyId }) => !studyId).map((each) => [nameKey(each.arm), each.interventionId]),
  );
  const sorted = arms.filter(({ name }) => ids.has(nameKey(name))).sort((a, b) => compareNames(a.name, b.name));
  const byId = groupBy(sorted, ({ name }) => ids.get(nameKey(name)) ?? '');
  const interventions = [...sorting.interventions].sort((a, b) => compareNames(a.name, b.name));
  return [...interventions, undefined].map((intervention) => ({
    intervention,
    arms: byId.get(intervention?.id ?? '') ?? [],
  }));
}

export const armsOf = ({ arms }: Sorting, id?: string) => [
  ...new Set(arms.filter(({ interventionId }) => id && interventionId === id).map(({ arm }) => arm)),
];

/** The reported arms of one intervention. */
export function armsText(sorting: Sorting, arms: Arm[], id?: string): string {
  const reported = new Set(arms.map(({ name }) => nameKey(name)));
  return sorting.arms
    .filter(({ arm, interventionId }) => id && interventionId === id && reported.has(nameKey(arm)))
    .map(({ arm, studyId }) => armText(arm) + (studyId ? ' (in one study)' : ''))
    .join('; ');
}
