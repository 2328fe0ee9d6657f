// Changing a listed unit relabels its numbers, so somebody confirms that they are in the new unit already.
import type { Schemas } from '@evidenced/client';
import type { ProjectApi } from '../../api/project-api';
import { sameName } from '../../rules/analysis';
import type { Option } from '../../rules/tree';
import { askToConfirm } from '../../ui/dialog';
import { plotNames } from '../plots/plots';

/** `label` is the outcome's name before the change. */
export type UnitCorrection = { id: string; label: string; from: string; to?: string };

export const unitCorrections = (before: Option[], after: Option[]): UnitCorrection[] =>
  after.flatMap(({ id, outcome }) => {
    const old = before.find((each) => each.id === id);
    const from = old?.outcome?.unit;
    return from && outcome && from !== outcome.unit ? { id, label: old.label, from, to: outcome.unit } : [];
  });

async function analysesIn(api: ProjectApi, form: string, { label, from }: UnitCorrection) {
  return (await api.get('/analyses', {})).items.filter(
    ({ definition: { formId, outcomes, unit } }) =>
      formId === form && sameName(unit, from) && outcomes.some((name) => sameName(name, label)),
  );
}

const namesOf = (analyses: Schemas['Analysis'][]) => plotNames(analyses.map(({ definition }) => definition));

function confirmCorrection({ label, from, to }: UnitCorrection, analyses: Schemas['Analysis'][]) {
  const state = to ? `in “${to}”` : 'without a unit';
  return askToConfirm(`Are the numbers of “${label}” ${state} already?`, 'Yes, only the label was wrong', [
    `Every number that was entered under “${from}” will be shown ${state}. None is converted, and a study that states its own scale keeps it.`,
    ...(analyses[0]
      ? [
          `The label also changes in ${namesOf(analyses)}. Studies that state “${from}” drop out.`,
          `A plot that converts units, or that pools another outcome in “${from}”, keeps its unit. These studies leave it until you choose its unit or a conversion again.`,
        ]
      : []),
    `If the numbers are in “${from}”, cancel and keep that unit. An analysis can convert them.`,
  ]);
}

/** Resolves to whether all were confirmed. */
export async function confirmUnits(api: ProjectApi, form: string, corrections: UnitCorrection[]): Promise<boolean> {
  for (const correction of corrections)
    if (!(await confirmCorrection(correction, await analysesIn(api, form, correction)))) return false;
  return true;
}
