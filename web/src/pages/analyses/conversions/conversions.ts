// The conversions of an analysis: which apply to its measure, their words, and changes to them. Pure.
import type { Schemas } from '@evidenced/client';
import { measureOf } from '../../../rules/analysis';
import type { EffectMeasure } from '../../../rules/effect-measures';
import { readNumber } from '../../../rules/numbers';

type Definition = Schemas['AnalysisDefinition'];
export type Conversions = Schemas['AnalysisConversions'];
export type Conversion = Exclude<keyof Conversions, 'signs' | 'comparatorRisk'>;

type Words = {
  label: string;
  assumption: string;
  /** Beside a row that rests on it. */
  remark: string;
  applies: (measure: EffectMeasure, chosen: Conversions) => boolean;
};

const goesBySmd = ({ id }: EffectMeasure) => ['OR', 'SMD', 'correlation'].includes(id);
const takesMeans: Words['applies'] = (measure, chosen) =>
  measure.kind === 'means' || (goesBySmd(measure) && Boolean(chosen.otherMeasures));

export const CONVERSIONS: Record<Conversion, Words> = {
  medians: {
    label: 'Estimate means from medians',
    assumption: 'It needs the quartiles or the range, and assumes normally distributed data.',
    remark: 'estimated from a median',
    applies: takesMeans,
  },
  tests: {
    label: 'Calculate missing SDs and standard errors from p or t',
    assumption: 'It needs an exact two-sided value, and assumes that both arms have the same SD.',
    remark: 'calculated from p or t',
    applies: (measure, chosen) => measure.isEstimateType || (goesBySmd(measure) && Boolean(chosen.otherMeasures)),
  },
  changeCorrelation: {
    label: 'Calculate changes from baseline and final scores',
    assumption:
      'It gives the SD of a change. Where the analysis pools changes, they are also calculated from final scores.',
    remark: 'SD from an assumed correlation',
    applies: ({ changeScores }) => changeScores === 'mixed' || changeScores === 'apart',
  },
  otherStudies: {
    label: 'Take missing SDs from the other studies',
    assumption: 'It assumes that the studies on one scale have about the same SD.',
    remark: 'SD from other studies',
    applies: takesMeans,
  },
  otherMeasures: {
    label: 'Convert between odds ratios, SMDs and correlations',
    assumption: 'It assumes that events, scores and correlations describe the same underlying quantity.',
    remark: 'converted from another measure',
    applies: goesBySmd,
  },
  otherRatios: {
    label: 'Pool odds, risk and hazard ratios together',
    assumption: 'It assumes that the event is rare, unless you state its risk with the comparator.',
    remark: 'converted from another ratio',
    applies: ({ id }) => ['OR', 'RR', 'HR'].includes(id),
  },
};

export const CORRELATION_LABEL = 'Correlation of baseline and final scores';

/** A later release may know more. */
export const isConversion = (name: string): name is Conversion => name in CONVERSIONS;

const ALL = Object.keys(CONVERSIONS).filter(isConversion);

export const conversionsFor = (definition: Definition): Conversion[] =>
  ALL.filter((name) => CONVERSIONS[name].applies(measureOf(definition), definition.conversions ?? {}));

/** Keeps those that are chosen and apply to the measure, each with its settings. */
export function applicableConversions(definition: Definition): Conversions | undefined {
  const { conversions = {} } = definition;
  const kept: Conversions = Object.fromEntries(
    conversionsFor(definition).flatMap((name) => (conversions[name] ? [[name, conversions[name]]] : [])),
  );
  if (kept.otherMeasures && conversions.signs?.length) kept.signs = conversions.signs;
  if (kept.otherRatios && conversions.comparatorRisk) kept.comparatorRisk = conversions.comparatorRisk;
  return Object.keys(kept).length > 0 ? kept : undefined;
}

export const conversionsChange = (definition: Definition, change: Conversions): Partial<Definition> => ({
  conversions: applicableConversions({ ...definition, conversions: { ...definition.conversions, ...change } }),
});

/** States the sign of one study's converted result, or without `studyId` of all the others'. */
export function signChange(definition: Definition, reversed?: boolean, studyId?: string): Partial<Definition> {
  const others = definition.conversions?.signs?.filter((each) => each.studyId !== studyId) ?? [];
  return conversionsChange(definition, { signs: reversed === undefined ? others : [...others, { studyId, reversed }] });
}

/** A sign is stated for one outcome, measure and scale. */
export const withoutSigns = (definition: Definition): Partial<Definition> => ({
  conversions: definition.conversions && { ...definition.conversions, signs: undefined },
});

const plain = (text?: string) => text && (readNumber('decimal', text).number ?? text);

function rangeProblem(text: string | undefined, lowest: number, problem: string): string | undefined {
  const number = Number(plain(text));
  return !text || (number > lowest && number < 1) ? undefined : problem;
}

export const correlationProblem = (text?: string) =>
  rangeProblem(text, -1, 'Enter a number above −1 and below 1, such as 0.5.');
export const riskProblem = (text?: string) => rangeProblem(text, 0, 'Enter a number above 0 and below 1, such as 0.2.');

/** Its numbers as the service reads them, so that “0,5” may be typed. */
export const withPlainConversions = ({ conversions, ...rest }: Definition): Definition => ({
  ...rest,
  conversions: conversions && {
    ...conversions,
    changeCorrelation: plain(conversions.changeCorrelation),
    comparatorRisk: plain(conversions.comparatorRisk),
  },
});

export const conversionRemarks = ({ conversions = [] }: Schemas['AnalysisRow']): string[] =>
  conversions.map((name) => (isConversion(name) ? CONVERSIONS[name].remark : 'converted'));
