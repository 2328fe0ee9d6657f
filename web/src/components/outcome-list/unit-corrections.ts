// Changing a listed unit relabels its numbers, so somebody confirms that they are in the new unit already.
import type { Schemas } from '@evidenced/client';
import { explainStale, type ProjectApi } from '../../api/project-api';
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

/** A conversion factor or another outcome's numbers may really be in the old unit. Such an analysis keeps it. */
const canFollow = ({ definition: { outcomes, scales = [] } }: Schemas['Analysis']) =>
  outcomes.length === 1 && !scales.some(({ factor }) => factor);

async function analysesIn(api: ProjectApi, form: string, { label, from }: UnitCorrection) {
  return (await api.get('/analyses', {})).items.filter(
    ({ definition: { formId, outcomes, unit } }) =>
      formId === form && sameName(unit, from) && outcomes.some((name) => sameName(name, label)),
  );
}

const namesOf = (analyses: Schemas['Analysis'][]) => plotNames(analyses.map(({ definition }) => definition));

function confirmCorrection({ label, from, to }: UnitCorrection, analyses: Schemas['Analysis'][]) {
  const [following, others] = [analyses.filter(canFollow), analyses.filter((each) => !canFollow(each))];
  const state = to ? `in “${to}”` : 'without a unit';
  return askToConfirm(`Are the numbers of “${label}” ${state} already?`, 'Yes, only the label was wrong', [
    `Every number that was entered under “${from}” will be shown ${state}. None is converted, and a study that states its own scale keeps it.`,
    ...(following[0]
      ? [`The label also changes in ${namesOf(following)}. Studies that state “${from}” drop out.`]
      : []),
    ...(others[0] ? [`The studies leave ${namesOf(others)}, until you choose its unit or a conversion again.`] : []),
    `If the numbers are in “${from}”, cancel and keep that unit. An analysis can convert them.`,
  ]);
}

/** Resolves to undefined if one is declined, and else to what relabels the analyses once the form is published. */
export async function confirmUnits(api: ProjectApi, form: string, corrections: UnitCorrection[]) {
  const units = new Map<string, string | undefined>();
  for (const correction of corrections) {
    const analyses = await analysesIn(api, form, correction);
    if (!(await confirmCorrection(correction, analyses))) return undefined;
    for (const { id } of analyses.filter(canFollow)) units.set(id, correction.to);
  }
  return async () => {
    if (units.size === 0) return;
    // Read again, because the publication may have renamed their outcome.
    for (const { id, version, definition } of (await api.get('/analyses', {})).items) {
      if (!units.has(id)) continue;
      const unit = units.get(id);
      const scales = definition.scales?.filter((scale) => !sameName(scale.unit, unit));
      const request = { baseVersion: version, definition: { ...definition, unit, scales }, resetsOmitted: true };
      await api.post('/analyses/{analysis}', { analysis: id }, request).catch(explainStale);
    }
  };
}
