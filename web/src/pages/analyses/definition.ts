// Changes to an analysis's definition, and its settings in words. Pure.
import type { Schemas } from '@evidenced/client';
import {
  type ModelChoice,
  comparesArms,
  idsOf,
  measureOf,
  measureWithId,
  modelOf,
  nameKey,
  sameName,
  takesArms,
} from '../../rules/analysis';
import { EFFECT_MEASURES, type EffectMeasure } from '../../rules/effect-measures';
import { readNumber } from '../../rules/numbers';
import { applicableConversions, withoutSigns } from './conversions/conversions';

export type Analysis = Schemas['Analysis'];
export type Definition = Schemas['AnalysisDefinition'];
export type Measure = Schemas['EffectMeasure'];
export type Direction = Schemas['BenefitDirection'];
export type ReportedName = Schemas['ReportedName'];
type Scale = Schemas['AnalysisScale'];

const MEASURE_FLAGS = EFFECT_MEASURES.flatMap(({ flag }) => flag ?? []);

export const CHANGE_DIRECTIONS: Record<Direction, string> = {
  lower: 'A lower change is better',
  higher: 'A higher change is better',
};

export type Setting = Exclude<keyof Definition, 'ids'>;

export const SETTINGS: Record<Setting, string> = {
  name: 'Title',
  formId: 'Extraction form',
  interventionId: 'Intervention',
  comparatorId: 'Compared with',
  outcomes: 'Outcome',
  times: 'Time points',
  measure: 'Effect measure',
  unit: 'Unit or scale',
  better: 'Direction of benefit',
  neitherBetter: 'Direction of benefit',
  event: 'Event',
  scales: 'Other units or scales',
  score: 'Final scores or changes',
  model: 'Model',
  hartungKnapp: 'Hartung-Knapp interval',
  smallStudyTests: 'Funnel plot and its tests below ten studies',
  experimentsApart: 'A row for each experiment of a paper',
  subgroupQuestionId: 'Subgroups',
  subgroupsByBias: 'Subgroups',
  biasFormId: 'Risk of bias from',
  biasResults: 'Judgements that apply to this outcome',
  withoutHighRisk: 'Leave out studies at high risk of bias',
  criticalRisk: 'Results at critical risk of bias',
  exclusions: 'Studies left out',
  restrictions: 'Only some studies or experiments',
  trimFillEstimator: 'Trim and fill',
  choices: 'Chosen results',
  window: 'Window of time',
  changes: 'Direction of changes from baseline',
  peto: 'Effect measure',
  ratioOfMeans: 'Effect measure',
  singleMean: 'Effect measure',
  conversions: 'Conversions',
  mantelHaenszelRandom: 'Model',
  threeLevel: 'Model',
  resultsApart: 'Model',
  glmm: 'Model',
  rowCorrelation: 'Correlation of rows that share participants',
  freemanTukey: 'Effect measure',
  predictionInterval: 'Prediction interval',
  asymmetryTest: 'Test of the funnel plot',
  conventions: 'Formulas',
  moderators: 'Meta-regression',
  logModerators: 'Meta-regression',
  healthyValues: 'Healthy values',
  subgroupsWithin: 'Subgroups',
  subgroups: 'Subgroups',
  subgroupHeading: 'Subgroups',
  onlyListedSubgroups: 'Leave out the other subgroups',
  totals: 'Totals',
  sharedControl: 'A control that rows share',
  role: 'Role in the paper',
  mainAnalysisId: 'Belongs to',
  order: 'Order of the rows',
  axisFrom: 'Left end of the axis',
  axisTo: 'Right end of the axis',
};

/** A request's `clear`. An omitted setting would get a default in a new analysis, and is refused in an update. */
export const absentSettings = (definition: Definition): Setting[] =>
  (Object.keys(SETTINGS) as Setting[]).filter((key) => (definition[key] ?? null) === null);

export const convertsUnits = (definition: Definition) => measureOf(definition).hasUnit;

/** The ends of the axis are in the old measure. Peto's odds ratio starts with its usual model. */
export function measureChange(id: EffectMeasure['id']): Partial<Definition> {
  const { stored, flag, strata } = measureWithId(id)!;
  return {
    ...Object.fromEntries(MEASURE_FLAGS.map((each) => [each, each === flag || undefined])),
    axisFrom: undefined,
    axisTo: undefined,
    measure: stored,
    ...(strata === 'peto' && modelChange('inverseVariance')),
  };
}

export function modelChange(choice: ModelChoice, from?: Definition): Partial<Definition> {
  const reset = {
    mantelHaenszelRandom: undefined,
    threeLevel: undefined,
    resultsApart: undefined,
    glmm: undefined,
    rowCorrelation: undefined,
    // The levels set it. Without them, it would treat one study's rows as independent.
    ...(from?.threeLevel && { experimentsApart: undefined }),
  };
  if (choice === 'glmm') return { ...reset, model: 'reml', glmm: true };
  if (choice === 'threeLevel') return { ...reset, model: 'reml', threeLevel: true, experimentsApart: true };
  if (choice === 'resultsApart') return { ...modelChange('threeLevel'), resultsApart: true };
  if (choice === 'correlated') return { ...modelChange('threeLevel'), rowCorrelation: '0.5' };
  if (choice === 'mantelHaenszelRandom') return { ...reset, model: 'derSimonianLaird', mantelHaenszelRandom: true };
  return { ...reset, model: choice };
}

export function allowsModel(definition: Definition, model: string): boolean {
  const { strata, hasComparator, kind, scale } = measureOf(definition);
  if (scale === 'doubleArcsine' && ['glmm', 'threeLevel', 'resultsApart', 'correlated'].includes(model)) return false;
  if (model === 'glmm') return !hasComparator && (kind === 'events' || kind === 'personTime');
  return !model.startsWith('mantelHaenszel') || strata === 'mantelHaenszel';
}

/** What takes the place of a model that the measure rules out. */
const SUBSTITUTES: Partial<Record<ModelChoice, ModelChoice>> = {
  mantelHaenszelRandom: 'derSimonianLaird',
  glmm: 'reml',
  threeLevel: 'reml',
  resultsApart: 'reml',
  correlated: 'reml',
};

export const allowsHartungKnapp = (definition: Definition) =>
  !['inverseVariance', 'mantelHaenszel', 'correlated'].includes(modelOf(definition));

export const hasRowPerResult = (definition: Definition) => ['resultsApart', 'correlated'].includes(modelOf(definition));

const SCALES: Record<EffectMeasure['scale'], string> = {
  linear: '',
  log: 'logarithm of the ',
  logit: 'logit of the ',
  doubleArcsine: 'double arcsine of the ',
  fisherZ: 'Fisher’s z of the ',
};

/** What a model pools in place of the measure, as words that precede its name. */
export const modelScale = (definition: Definition) => SCALES[measureOf(definition).scale];

// One choice sets the subgroups: a question's id, or one of these. No question's id has spaces.
export const BY_BIAS = 'Overall risk of bias';
export const WITHIN = 'within ';

export const groupingOf = ({ subgroupsWithin, subgroupsByBias, subgroupQuestionId }: Definition) =>
  (subgroupsWithin && WITHIN + subgroupsWithin) ?? (subgroupsByBias ? BY_BIAS : subgroupQuestionId);
export const isGrouped = (definition: Definition) => groupingOf(definition) !== undefined;

/** Other subgroups have other names, and nobody has declared yet that they share no participants. */
export function groupingChange({ totals }: Definition, grouping?: string): Partial<Definition> {
  const within = grouping?.startsWith(WITHIN) ? (grouping.slice(WITHIN.length) as Schemas['SubgroupKind']) : undefined;
  return {
    subgroupsWithin: within,
    subgroupsByBias: grouping === BY_BIAS || undefined,
    subgroupQuestionId: within || grouping === BY_BIAS ? undefined : grouping,
    subgroups: undefined,
    subgroupHeading: undefined,
    onlyListedSubgroups: undefined,
    totals: totals === 'none' ? totals : undefined,
  };
}

/** Without the settings that its other settings rule out, which the editor hides. */
export function applicable(input: Definition): Definition {
  const model = modelOf(input);
  const definition: Definition = {
    ...input,
    ...(input.conversions && { conversions: applicableConversions(input) }),
    ...(!takesArms(input) && { interventionId: undefined }),
    ...(!comparesArms(input) && { comparatorId: undefined, sharedControl: undefined }),
    ...(!comparesArms(input) && input.subgroupsWithin === 'arm' && groupingChange(input)),
    ...(input.glmm && model !== 'glmm' && { glmm: undefined }),
    ...(!allowsModel(input, model) && modelChange(SUBSTITUTES[model] ?? 'inverseVariance', input)),
    ...(measureOf(input).changeScores === 'refused' && { score: undefined }),
    ...(input.threeLevel && allowsModel(input, model) && { experimentsApart: true }),
    ...(hasRowPerResult(input) && { sharedControl: undefined }),
    ...(!measureOf(input).isNormalised && { healthyValues: undefined }),
    ...(input.logModerators && { logModerators: input.logModerators.filter((id) => input.moderators?.includes(id)) }),
    ...(!input.biasFormId && { subgroupsByBias: undefined, withoutHighRisk: undefined, biasResults: undefined }),
  };
  return {
    ...definition,
    ...(!allowsHartungKnapp(definition) && { hartungKnapp: undefined }),
    ...(!(isGrouped(definition) && definition.subgroups?.length) && {
      subgroups: undefined,
      onlyListedSubgroups: undefined,
    }),
  };
}

type AxisEnd = 'axisFrom' | 'axisTo';
export const plainDecimal = (text?: string) => text && (readNumber('decimal', text).number ?? text);

export function axisProblem(definition: Definition, end: AxisEnd): string | undefined {
  const text = definition[end];
  if (!text) return undefined;
  const { number } = readNumber('decimal', text);
  if (!number) return 'Enter one number, such as 0.5 or −12.';
  if (measureOf(definition).isRatio && Number(number) <= 0) return 'A ratio is above 0.';
  const isBelow = end === 'axisTo' && Number(number) <= Number(plainDecimal(definition.axisFrom) ?? NaN);
  return isBelow ? 'This must be above the left end.' : undefined;
}

export function correlationProblem({ rowCorrelation }: Definition): string | undefined {
  const number = Number(readNumber('decimal', rowCorrelation ?? '').number ?? NaN);
  return number >= 0 && number <= 0.9 ? undefined : 'Enter a number from 0 to 0.9, such as 0.5.';
}

/** Its numbers as the service reads them, so that “−12,5” may be typed. */
export const withPlainAxis = (definition: Definition): Definition => ({
  ...definition,
  axisFrom: plainDecimal(definition.axisFrom),
  axisTo: plainDecimal(definition.axisTo),
  rowCorrelation: plainDecimal(definition.rowCorrelation),
});

/** States the direction of one study's changes, or without `studyId` of all the others'. */
export const changesChange = (
  { changes = [] }: Definition,
  better?: Direction,
  studyId?: string,
): Partial<Definition> => ({
  changes: [...changes.filter((each) => each.studyId !== studyId), ...(better ? [{ studyId, better }] : [])],
});

/** States the healthy value of one unit in a study, or without `studyId` in all the others. No `value` removes it. */
export function healthyChange(
  { healthyValues = [] }: Definition,
  { studyId, unit, value }: Partial<Schemas['HealthyValue']>,
): Partial<Definition> {
  const others = healthyValues.filter((each) => each.studyId !== studyId || !sameName(each.unit, unit));
  return {
    healthyValues: value ? [...others, { studyId, unit: unit || undefined, value: plainDecimal(value)! }] : others,
  };
}

export const scaleOf = ({ scales }: Definition, unit?: string) => scales?.find((each) => sameName(each.unit, unit));

export function scaleChange(definition: Definition, unit: string, change: Scale): Partial<Definition> {
  const earlier = scaleOf(definition, unit);
  const scale = { ...earlier, unit: unit || undefined, ...change };
  const others = definition.scales?.filter((each) => each !== earlier) ?? [];
  return { scales: scale.factor || scale.better ? [...others, scale] : others };
}

export const directionChange = (definition: Definition, unit: string, better?: Direction): Partial<Definition> =>
  sameName(unit, definition.unit) ? { better } : scaleChange(definition, unit, { better });

/** Factors into the previous unit, and signs that were stated for it, would be wrong now. Each scale keeps its direction. */
export function unitChange(definition: Definition, unit: string): Partial<Definition> {
  const others = definition.scales?.filter((each) => !sameName(each.unit, definition.unit)) ?? [];
  const scales = [definition, ...others]
    .filter((each) => each.better && !sameName(each.unit, unit))
    .map((each) => ({ unit: each.unit, better: each.better }));
  const signs = definition.conversions && withoutSigns(definition);
  return { unit: unit || undefined, better: scaleOf(definition, unit)?.better, scales, ...signs };
}

export const withoutStudy = <T extends { studyId: string }>(items: T[] | undefined, study: string): T[] =>
  items?.filter(({ studyId }) => studyId !== study) ?? [];

export const changedSettings = (from: Definition, to: Definition) =>
  (Object.keys(SETTINGS) as Setting[]).filter((key) => JSON.stringify(from[key]) !== JSON.stringify(to[key]));

/** Settings that one choice sets, and that two people's changes must not mix. */
const BUNDLES: Setting[][] = [
  ['measure', ...MEASURE_FLAGS],
  ['model', 'mantelHaenszelRandom', 'threeLevel', 'resultsApart', 'glmm', 'rowCorrelation'],
  ['moderators', 'logModerators'],
];
const OF_UNIT: Setting[] = ['unit', 'better', 'scales'];
const OF_GROUPING: Setting[] = [
  'subgroupsWithin',
  'subgroupsByBias',
  'subgroupQuestionId',
  'subgroups',
  'onlyListedSubgroups',
  'totals',
];

/** `theirs`, with the settings that `mine` changed. Factors stay with their unit, and headings with their subgroups. */
export function combined(base: Definition, mine: Definition, theirs: Definition): Definition {
  const bundles = [
    ...BUNDLES,
    sameName(mine.unit, theirs.unit) ? [] : OF_UNIT,
    groupingOf(mine) === groupingOf(theirs) ? [] : OF_GROUPING,
  ];
  const keys = changedSettings(base, mine).flatMap((key) => bundles.find((bundle) => bundle.includes(key)) ?? key);
  const ids = theirs.ids || mine.ids ? { ids: [...(theirs.ids ?? []), ...(mine.ids ?? [])] } : {};
  return { ...theirs, ...Object.fromEntries(keys.map((key) => [key, mine[key]])), ...ids };
}

/** With the ids of the names that were just picked, so that a rename before Save does not change their meaning. */
export function withIds(definition: Definition, forms: Schemas['AnalysedForm'][]): Definition {
  const named = definition.subgroups?.filter(({ from, to }) => !from && !to) ?? [];
  const subgroups = named.flatMap(({ name, includes = [] }) => [name, ...includes]);
  const judged = definition.biasResults?.flatMap((name) => [name, name.split(/ at |, |:/)[0]!]) ?? [];
  const offered = forms.find(({ id }) => id === definition.formId)?.ids;
  const own = definition.ids?.filter(({ formId }) => !formId || formId === definition.formId);
  return offered
    ? { ...definition, ids: idsOf([...definition.outcomes, ...subgroups, ...judged], own, offered) }
    : definition;
}

/** Each name once, with its counts added up. `chosen` names stay even if no study reports them now. */
export function distinctNames(reported: ReportedName[], chosen: string[]): ReportedName[] {
  const names = new Map<string, ReportedName>();
  for (const { name, studyCount } of [...reported, ...chosen.map((name) => ({ name, studyCount: 0 }))])
    names.set(nameKey(name), { name, studyCount: studyCount + (names.get(nameKey(name))?.studyCount ?? 0) });
  return [...names.values()];
}
