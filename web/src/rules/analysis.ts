// What the analyses and the protocol share: measures, models, and the names of interventions. Pure.
import type { Schemas } from '@evidenced/client';
import { EFFECT_MEASURES, type EffectMeasure } from './effect-measures';

type Sorting = Schemas['ArmSorting'];
type Method = Pick<Schemas['AnalysisDefinition'], 'measure'> & Partial<Schemas['AnalysisDefinition']>;

/** A model with its variants, as one choice. */
export type ModelChoice =
  Schemas['PoolingModel'] | 'mantelHaenszelRandom' | 'threeLevel' | 'resultsApart' | 'correlated' | 'glmm';

/** The row with this id, which can be the type of a reported estimate. */
export const measureWithId = (id: unknown) => EFFECT_MEASURES.find((each) => each.id === id);

// A definition selects newer measures and models by flags. These two functions translate them.

export const measureOf = (definition: Method): EffectMeasure =>
  EFFECT_MEASURES.find(({ flag }) => flag && definition[flag]) ?? measureWithId(definition.measure)!;

export function modelOf(definition: Method): ModelChoice {
  if (definition.threeLevel && definition.rowCorrelation !== undefined) return 'correlated';
  if (definition.threeLevel) return definition.resultsApart ? 'resultsApart' : 'threeLevel';
  if (definition.mantelHaenszelRandom) return 'mantelHaenszelRandom';
  if (definition.glmm && (definition.model ?? 'reml') === 'reml') return 'glmm';
  return definition.model ?? (measureOf(definition).strata === 'peto' ? 'inverseVariance' : 'reml');
}

/** Is its `hartungKnapp` only the t distribution, with Wald's standard error? */
export const hasPlainT = (model: ModelChoice) => ['glmm', 'threeLevel', 'resultsApart'].includes(model);

export const isProportion = ({ source }: EffectMeasure) => source === 'proportion';

export const isRatioOfCounts = ({ kind, isRatio }: EffectMeasure) => kind === 'events' && isRatio;

/** What a new analysis names, as the service's proposals do. */
export function proposedMethods(definition: Method, review?: Schemas['ReviewMethods']) {
  const measure = measureOf(definition);
  const ratioTest = isRatioOfCounts(measure) && !review?.ratioTest ? 'peters' : undefined;
  return { predictionInterval: 't', asymmetryTest: isProportion(measure) ? 'none' : ratioTest } as const;
}

/** What can form subgroups, restrict an analysis or be regressed on: questions, the year and appraisals' totals. */
export function moderatorsOf({ formId, biasFormId }: Method, forms: Schemas['AnalysedForm'][] = []) {
  const form = forms.find(({ id }) => id === formId);
  const totals = forms.find(({ id }) => id === biasFormId)?.appraisalTotals ?? [];
  return form ? [...form.moderators, ...(form.year ? [form.year] : []), ...totals] : [];
}

export const comparesArms = (definition: Method) => measureOf(definition).hasComparator;

/** Does it name an intervention? The mean of one group has one, but no comparator. */
export const takesArms = (definition: Method) => comparesArms(definition) || measureOf(definition).isOfOneSide;

/** Do its results have a unit or scale? The pooled effect may have none. */
export function hasUnit(definition: Method): boolean {
  const measure = measureOf(definition);
  return measure.hasUnit || measure.kind === 'means';
}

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

type NamedId = Schemas['NamedId'];

/** The `known` ids, and the `offered` ones of the names that have none yet. */
export function idsOf(names: string[], known: NamedId[] = [], offered: NamedId[] = []): NamedId[] {
  const wanted = new Set(names.map(nameKey));
  for (const { name } of known) wanted.delete(nameKey(name));
  return [...known, ...offered.filter(({ name }) => wanted.has(nameKey(name)))];
}
