// An analysis of a listed outcome, defined before any study has results. Pure.
import type { Schemas } from '@evidenced/client';
import type { FormOutcomes } from '../../components/outcome-list/form-outcomes';
import { comparesArms, hasUnit, interventionNamed, measureOf, withIntervention } from '../../rules/analysis';
import { EFFECT_MEASURES, type EffectMeasure } from '../../rules/effect-measures';
import { basisOfAnalysis } from '../../rules/outcome-meaning';

type Measure = Schemas['EffectMeasure'];
type Sorting = Schemas['ArmSorting'];
export type ListedOutcome = { form: string; label: string } & Schemas['ListedOutcome'];
export type Plan = { outcome: ListedOutcome; time: string; measure: Measure; intervention: string; comparator: string };

const measuresFrom = (source: EffectMeasure['source'], among: readonly EffectMeasure[] = EFFECT_MEASURES): Measure[] =>
  among.filter((each) => each.source === source && !each.flag).map(({ stored }) => stored);

const OF_MEANS = measuresFrom('continuous');
const REPORTED = EFFECT_MEASURES.filter(({ isEstimateType }) => isEstimateType);

/** The usual one comes first. */
const MEASURES_OF: Record<ListedOutcome['type'], Measure[]> = {
  events: measuresFrom('dichotomous'),
  meanSd: OF_MEANS,
  meanSe: OF_MEANS,
  meanCi: OF_MEANS,
  median: OF_MEANS,
  rate: measuresFrom('rate'),
  estimate: (['estimate', 'dichotomous', 'rate', 'continuous'] as const).flatMap((source) =>
    measuresFrom(source, REPORTED),
  ),
  proportion: measuresFrom('proportion'),
  incidence: measuresFrom('incidence'),
  correlation: measuresFrom('correlation'),
  diagnostic: [],
};

/** The measures that suit the outcome's meaning come first. */
export function measuresOf({ type, event, direction, unit }: ListedOutcome): Measure[] {
  const all = MEASURES_OF[type];
  const isScore = type === 'estimate' && !event && direction && unit;
  return isScore ? [...new Set([...all.filter((measure) => basisOfAnalysis({ measure }) === 'score'), ...all])] : all;
}

export function plannableOutcomes(forms: FormOutcomes[]): ListedOutcome[] {
  return forms
    .flatMap(({ form, outcomes }) => outcomes.map(({ label, outcome }) => ({ form, label, ...outcome })))
    .filter(({ type }) => MEASURES_OF[type].length > 0);
}

/** As the daemon proposes it: only a duration follows “at”. */
const nameWithTime = (name: string, time: string) =>
  !time ? name : /^\d[^A-Z(]*$/.test(time) ? `${name} at ${time}` : `${name} (${time})`;

/** It has no direction of its own, so it follows the listed outcome's. The daemon chooses its form for risk of bias. */
export function plannedAnalysis(
  { outcome, time, measure, intervention, comparator }: Plan,
  stored: Sorting,
  allowsGlmm: boolean,
) {
  const sorting = comparesArms({ measure })
    ? withIntervention(withIntervention(stored, intervention), comparator)
    : undefined;
  const definition: Schemas['AnalysisDefinition'] = {
    name: nameWithTime(outcome.label, time),
    formId: outcome.form,
    interventionId: sorting && interventionNamed(sorting, intervention)!.id,
    comparatorId: sorting && interventionNamed(sorting, comparator)!.id,
    outcomes: [outcome.label],
    times: [time],
    measure,
    glmm: (allowsGlmm && measureOf({ measure }).source === 'proportion') || undefined,
    unit: hasUnit({ measure }) ? outcome.unit : undefined,
  };
  return { definition, sorting };
}
