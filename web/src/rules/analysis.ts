// What the analyses and the protocol share: measures, and the names of interventions. Pure.
import type { Schemas } from '@evidenced/client';

type Measure = Schemas['EffectMeasure'];
type Sorting = Schemas['ArmSorting'];
export type MeasureChoice = Measure | 'peto' | 'ratioOfMeans';

export const MEASURES: Record<MeasureChoice, string> = {
  RR: 'Risk ratio',
  OR: 'Odds ratio',
  peto: 'Peto odds ratio',
  RD: 'Risk difference',
  MD: 'Mean difference',
  SMD: 'Standardised mean difference',
  ratioOfMeans: 'Ratio of means',
  HR: 'Hazard ratio',
  IRR: 'Rate ratio',
  proportion: 'Proportion in one group',
  rate: 'Rate in one group',
  correlation: 'Correlation',
};

export const comparesArms = ({ measure }: { measure: Measure }) =>
  !['proportion', 'rate', 'correlation'].includes(measure);
export const hasUnit = ({ measure }: { measure: Measure }) => ['MD', 'SMD', 'rate'].includes(measure);

export const nameKey = (name = '') => name.trim().normalize().toLowerCase();
export const sameName = (a?: string, b?: string) => nameKey(a) === nameKey(b);

export const interventionNamed = ({ interventions }: Sorting, name: string) =>
  interventions.find((each) => sameName(each.name, name));

export function withIntervention(sorting: Sorting, name: string): Sorting {
  if (interventionNamed(sorting, name)) return sorting;
  const ids = new Set(sorting.interventions.map(({ id }) => id));
  let number = ids.size + 1;
  while (ids.has(`i${number}`)) number++;
  return { ...sorting, interventions: [...sorting.interventions, { id: `i${number}`, name }] };
}

/** The form from which a new analysis takes the risk of bias: its own, or else the only one that judges it. */
export function biasFormFor(form: string, forms: { id: string; judgesBias?: boolean }[]): string | undefined {
  const judging = forms.filter(({ judgesBias }) => judgesBias).map(({ id }) => id);
  return judging.includes(form) ? form : judging.length === 1 ? judging[0] : undefined;
}
