// What the team has said about an outcome: its event, or which way is better. Pure. No name is read.
import type { Schemas } from '@evidenced/client';
import { measureOf, sameName } from './analysis';
import { DIRECTIONS, type Format } from './outcome-table';

export type OutcomeEvent = Schemas['OutcomeEvent'];
export type Direction = Schemas['BenefitDirection'];
type Details = Schemas['ListedOutcome'];

/** What the protocol says about the review's question. */
export type Scope = Pick<Schemas['ProtocolStatements'], 'kind' | 'intervention'>;

/** What gives an outcome its direction. A reported estimate can be of an `event` or of a `score`. */
export type Basis = 'event' | 'score' | 'either' | 'none';

const BASES: Record<Format, Basis> = {
  events: 'event',
  rate: 'event',
  meanSd: 'score',
  meanSe: 'score',
  meanCi: 'score',
  median: 'score',
  estimate: 'either',
  proportion: 'none',
  incidence: 'none',
  correlation: 'none',
  diagnostic: 'none',
};

export const basisOf = (type: Format, { kind }: Scope = {}): Basis =>
  kind === 'singleGroup' || kind === 'scoping' ? 'none' : BASES[type];

export function basisOfAnalysis(definition: Parameters<typeof measureOf>[0]): Basis {
  const { hasComparator, source } = measureOf(definition);
  if (!hasComparator) return 'none';
  return source === 'continuous' ? 'score' : 'event';
}

export const directionOf = ({ is }: OutcomeEvent): Direction => (is === 'unwanted' ? 'lower' : 'higher');

const LONGEST_NAME = 60;

/** The protocol's intervention can be a paragraph. */
export function treatedGroupOf({ kind, intervention = '' }: Scope = {}): string {
  if (kind === 'association') return 'the exposed group';
  const name = intervention.trim();
  return name && name.length <= LONGEST_NAME ? name : 'the intervention';
}

/** The measure that shows a consequence for an outcome of this type. */
export const usualRatioOf = (type: Format): string =>
  ({ estimate: 'hazard ratio', rate: 'rate ratio' })[type as string] ?? 'risk ratio';

/** `measure` is its name, and `noEffect` its value without an effect. */
export function eventConsequence(event: OutcomeEvent, group: string, measure: string, noEffect = '1'): string {
  const article = /^[aeiou]/i.test(measure) ? 'An' : 'A';
  return `${article} ${measure} ${event.is === 'unwanted' ? 'below' : 'above'} ${noEffect} then favours ${group}.`;
}

export const scoreConsequence = (direction: Direction, group: string, isRatio = false): string =>
  `A ${isRatio ? 'ratio' : 'difference'} ${direction === 'lower' ? 'below' : 'above'} ${isRatio ? 1 : 0} then favours ${group}.`;

export const eventText = ({ name, is }: OutcomeEvent): string =>
  `${name ? `Counts “${name}”` : 'Counts an event'}, which is ${is}`;

export type Meaning = { text: string; isConfirmed: boolean };

export type Analysed = Pick<Schemas['AnalysisDefinition'], 'outcomes' | 'measure' | 'event'>;

export const analysesOf = (label: string, analyses: Analysed[] = []): Analysed[] =>
  analyses.filter(({ outcomes }) => outcomes.some((name) => sameName(name, label)));

/** Its analyses show whether an estimate is a hazard ratio. Without any, a unit suggests a difference. */
const mayBeHazard = (unit: string | undefined, analyses: Analysed[]): boolean =>
  analyses.length > 0 ? analyses.some(({ measure, event }) => measure === 'HR' && !event) : !unit;

/**
 * “Higher is better” does not say what a ratio counts: longer survival has a lower hazard. `analyses` are those of this
 * outcome.
 */
export function meaningOf(
  { type, event, direction, unit }: Details,
  scope?: Scope,
  analyses: Analysed[] = [],
): Meaning {
  const basis = basisOf(type, scope);
  if (basis === 'none') return { text: '', isConfirmed: true };
  if (event && basis !== 'score') return { text: eventText(event), isConfirmed: true };
  // An association favours nobody, so it needs no direction.
  const isOptional = scope?.kind === 'association';
  if (!direction) return { text: '', isConfirmed: isOptional };
  if (basis === 'event')
    return { text: `${direction === 'lower' ? 'Fewer' : 'More'} events are better`, isConfirmed: true };
  if (basis === 'score') return { text: DIRECTIONS[direction], isConfirmed: true };
  return mayBeHazard(unit, analyses)
    ? { text: `“${DIRECTIONS[direction]}” does not say which event a ratio counts`, isConfirmed: isOptional }
    : { text: `${DIRECTIONS[direction]}. A hazard ratio needs its event`, isConfirmed: true };
}

/** Would results that are already extracted favour the same side under both? */
export const haveSameMeaning = (a?: Details, b?: Details): boolean =>
  a?.direction === b?.direction && a?.event?.is === b?.event?.is;
