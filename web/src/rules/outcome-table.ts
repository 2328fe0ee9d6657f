// The names that outcome tables share with the service's template and with imported answers.
import type { Schemas } from '@evidenced/client';

/** All rows have one name, so that reconciliation pairs them by their arms. */
export const ROW_NAME = 'Result';
/** The time point of an outcome that has none. */
export const NO_TIME = 'Not specified';

export type Format = Schemas['OutcomeFormat'];

export const FORMATS: Record<Format, string> = {
  events: 'Events and participants',
  meanSd: 'Mean and SD',
  meanSe: 'Mean and SE',
  meanCi: 'Mean and confidence interval',
  median: 'Median with quartiles or range',
  rate: 'Events per person-time',
  estimate: 'Effect estimate (OR, RR, HR, MD…)',
  proportion: 'Proportion in one group',
  incidence: 'Rate in one group',
  correlation: 'Correlation',
  diagnostic: 'Diagnostic 2 × 2 table',
};

export const DIRECTIONS = { lower: 'Lower is better', higher: 'Higher is better' };

export const judgesBias = ({ measures }: Schemas['QuestionInput']): boolean =>
  measures === 'biasDomain' || measures === 'biasOverall';
