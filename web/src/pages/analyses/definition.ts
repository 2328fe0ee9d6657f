// Changes to an analysis's definition, and its settings in words. Pure.
import type { Schemas } from '@evidenced/client';

export type Analysis = Schemas['Analysis'];
export type Definition = Schemas['AnalysisDefinition'];
export type Measure = Schemas['EffectMeasure'];
export type Model = Schemas['PoolingModel'];
export type Direction = Schemas['BenefitDirection'];
export type ReportedName = Schemas['ReportedName'];
type Scale = Schemas['AnalysisScale'];

export const MEASURES: Record<Measure, string> = {
  RR: 'Risk ratio',
  OR: 'Odds ratio',
  RD: 'Risk difference',
  MD: 'Mean difference',
  SMD: 'Standardised mean difference',
  HR: 'Hazard ratio',
  IRR: 'Rate ratio',
  proportion: 'Proportion in one group',
  rate: 'Rate in one group',
  correlation: 'Correlation',
};

export const MODELS: Record<Model, string> = {
  reml: 'Random effects (REML)',
  derSimonianLaird: 'Random effects (DerSimonian-Laird)',
  inverseVariance: 'Common effect (inverse variance)',
  mantelHaenszel: 'Common effect (Mantel-Haenszel)',
};

export const SETTINGS: Record<keyof Definition, string> = {
  name: 'Title',
  formId: 'Extraction form',
  interventionId: 'Intervention',
  comparatorId: 'Compared with',
  outcomes: 'Outcome',
  times: 'Time points',
  measure: 'Effect measure',
  unit: 'Unit or scale',
  better: 'Direction of benefit',
  scales: 'Other units or scales',
  score: 'Final scores or changes',
  model: 'Model',
  hartungKnapp: 'Hartung-Knapp interval',
  experimentsApart: 'A row for each experiment of a paper',
  subgroupQuestionId: 'Subgroups',
  subgroupsByBias: 'Subgroups',
  biasFormId: 'Risk of bias from',
  biasResults: 'Judgements that apply to this outcome',
  withoutHighRisk: 'Leave out studies at high risk of bias',
  exclusions: 'Studies left out',
  choices: 'Chosen results',
};

export const comparesArms = ({ measure }: Definition) => !['proportion', 'rate', 'correlation'].includes(measure);
export const convertsUnits = ({ measure }: Definition) => measure === 'MD' || measure === 'rate';
export const hasUnit = (definition: Definition) => convertsUnits(definition) || definition.measure === 'SMD';
export const isRandom = ({ model = 'reml' }: Definition) => model === 'reml' || model === 'derSimonianLaird';
export const allowsModel = ({ measure }: Definition, model?: string) =>
  model !== 'mantelHaenszel' || ['RR', 'OR', 'RD', 'IRR'].includes(measure);

export const nameKey = (name = '') => name.trim().normalize().toLowerCase();
export const sameName = (a?: string, b?: string) => nameKey(a) === nameKey(b);

/** Without the settings that its other settings rule out, which the editor hides. */
export const applicable = (definition: Definition): Definition => ({
  ...definition,
  ...(!comparesArms(definition) && { interventionId: undefined, comparatorId: undefined }),
  ...(!allowsModel(definition, definition.model) && { model: 'inverseVariance' }),
  ...(!isRandom(definition) && { hartungKnapp: undefined }),
  ...(!definition.biasFormId && { subgroupsByBias: undefined, withoutHighRisk: undefined, biasResults: undefined }),
});

export const scaleOf = ({ scales }: Definition, unit?: string) => scales?.find((each) => sameName(each.unit, unit));

export function scaleChange(definition: Definition, unit: string, change: Scale): Partial<Definition> {
  const earlier = scaleOf(definition, unit);
  const scale = { ...earlier, unit: unit || undefined, ...change };
  const others = definition.scales?.filter((each) => each !== earlier) ?? [];
  return { scales: scale.factor || scale.better ? [...others, scale] : others };
}

export const directionChange = (definition: Definition, unit: string, better?: Direction): Partial<Definition> =>
  sameName(unit, definition.unit) ? { better } : scaleChange(definition, unit, { better });

/** Factors into the previous unit would be wrong now. Each scale keeps its direction. */
export function unitChange(definition: Definition, unit: string): Partial<Definition> {
  const others = definition.scales?.filter((each) => !sameName(each.unit, definition.unit)) ?? [];
  const scales = [definition, ...others]
    .filter((each) => each.better && !sameName(each.unit, unit))
    .map((each) => ({ unit: each.unit, better: each.better }));
  return { unit: unit || undefined, better: scaleOf(definition, unit)?.better, scales };
}

export const withoutStudy = <T extends { studyId: string }>(items: T[] | undefined, study: string): T[] =>
  items?.filter(({ studyId }) => studyId !== study) ?? [];

export const changedSettings = (from: Definition, to: Definition) =>
  (Object.keys(SETTINGS) as (keyof Definition)[]).filter(
    (key) => JSON.stringify(from[key]) !== JSON.stringify(to[key]),
  );

/** `theirs`, with the settings that `mine` changed. Factors and directions stay with the unit that they refer to. */
export function combined(base: Definition, mine: Definition, theirs: Definition): Definition {
  const ofUnit: (keyof Definition)[] = ['unit', 'better', 'scales'];
  const keys = changedSettings(base, mine).flatMap((key) =>
    ofUnit.includes(key) && !sameName(mine.unit, theirs.unit) ? ofUnit : key,
  );
  return { ...theirs, ...Object.fromEntries(keys.map((key) => [key, mine[key]])) };
}

/** Each name once, with its counts added up. `chosen` names stay even if no study reports them now. */
export function distinctNames(reported: ReportedName[], chosen: string[]): ReportedName[] {
  const names = new Map<string, ReportedName>();
  for (const { name, studyCount } of [...reported, ...chosen.map((name) => ({ name, studyCount: 0 }))])
    names.set(nameKey(name), { name, studyCount: studyCount + (names.get(nameKey(name))?.studyCount ?? 0) });
  return [...names.values()];
}
