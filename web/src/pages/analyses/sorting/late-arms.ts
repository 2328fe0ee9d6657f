// Where the page that groups arms proposes those of a late study. Pure.
import type { Schemas } from '@evidenced/client';
import { nameKey } from '../../../rules/analysis';
import { groupBy } from '../../../rules/tree';
import type { Arm, Sorting } from './sorting';

type Survey = Pick<Schemas['AnalysisProposals'], 'sorting' | 'arms'>;
type Plan = Pick<Schemas['AnalysisList'], 'sorting' | 'items'>;

/** The review's only comparison, unless a person keeps a further intervention apart from it. */
function onlyComparison({ sorting, items }: Plan): Schemas['AnalysisDefinition'] | undefined {
  const [first, ...others] = items.map(({ definition }) => definition).filter(({ comparatorId }) => comparatorId);
  const isOnly =
    sorting.interventions.length === 2 && others.every((each) => each.comparatorId === first!.comparatorId);
  return isOnly ? first : undefined;
}

/**
 * The daemon suggests a new intervention for each unknown name, which would leave its study out of every plot. Where
 * the review has one comparison, a marked control is suggested for the comparator, and other arms for the intervention.
 */
export function suggestedSorting({ sorting, arms }: Survey, plan: Plan): Sorting {
  const comparison = onlyComparison(plan);
  if (!comparison) return sorting;
  const sideOf = (isControl?: boolean) => (isControl ? comparison.comparatorId : comparison.interventionId);
  const isStored = (id?: string) => plan.sorting.interventions.some((each) => each.id === id);
  const rules = new Map(sorting.arms.filter(({ studyId }) => !studyId).map((rule) => [nameKey(rule.arm), rule]));
  const ruleOf = ({ name }: Arm) => rules.get(nameKey(name));
  const uses = groupBy(
    arms.flatMap((arm) => arm.studies.map(({ id }) => ({ id, arm }))),
    ({ id }) => id,
  );

  /** The study has a marked control and another arm, and none of them is grouped on the opposite side. */
  function showsSides(study: string): boolean {
    const own = uses.get(study)!.map(({ arm }) => arm);
    return (
      new Set(own.map(({ control }) => control)).size === 2 &&
      own.every((arm) => ruleOf(arm)?.interventionId !== sideOf(!arm.control))
    );
  }

  /** Beside an arm that is grouped on its side, a further one is probably another treatment. */
  const isSideFree = (study: string, { control }: Arm) =>
    uses.get(study)!.every(({ arm }) => ruleOf(arm)?.interventionId !== sideOf(control));

  const late = arms.filter(
    (arm) =>
      arm.new &&
      !isStored(ruleOf(arm)?.interventionId) &&
      arm.studies.every(({ id }) => showsSides(id) && isSideFree(id, arm)),
  );
  const sides = new Map(late.map((arm) => [ruleOf(arm), sideOf(arm.control)]));
  const placed = sorting.arms.map((rule) => (sides.has(rule) ? { ...rule, interventionId: sides.get(rule) } : rule));
  const used = new Set(placed.map(({ interventionId }) => interventionId));
  const interventions = sorting.interventions.filter(({ id }) => isStored(id) || used.has(id));
  return { ...sorting, interventions, arms: placed };
}
