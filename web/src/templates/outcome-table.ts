// One template for every type of outcome. It nests like the table that shows it: outcome, time point, row.
// A row refers to its arm, so a reviewer names each arm, outcome and time once, and a reconciler pairs it once.
import { options, template, type QuestionInput } from './template';

type Measure = NonNullable<QuestionInput['measures']>;

/** All rows have one name, so that reconciliation pairs them by their arms. */
export const ROW_NAME = 'Result';
/** The time point of an outcome that has none. */
export const NO_TIME = 'Not specified';

export const FORMATS = {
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
export type Format = keyof typeof FORMATS;

export const DIRECTIONS = { lower: 'Lower is better', higher: 'Higher is better' };

const MEANS: Format[] = ['meanSd', 'meanSe', 'meanCi'];
/** The formats with one row for each arm. */
export const ARM_FORMATS: Format[] = ['events', ...MEANS, 'median', 'rate'];

const when = (...anyOf: Format[]) => ({ parent: { questionId: 'format', anyOf } });

const measured = (
  measures: Measure,
  label: string,
  kind: QuestionInput['kind'],
  more: Partial<QuestionInput> = {},
): QuestionInput => ({ id: measures, label, kind, measures, ...more });

const count = (measures: Measure, label: string, ...formats: Format[]) =>
  measured(measures, label, 'integer', { unit: 'result', min: '0', ...when(...formats) });
const decimal = (measures: Measure, label: string, ...formats: Format[]) =>
  measured(measures, label, 'decimal', { unit: 'result', ...when(...formats) });

const NUMBERS = [
  count('events', 'Events', 'events'),
  count('cases', 'Cases', 'proportion', 'incidence'),
  count('eventCount', 'Number of events', 'rate'),
  decimal('personTime', 'Person-time', 'rate', 'incidence'),
  decimal('mean', 'Mean', ...MEANS),
  decimal('sd', 'SD', 'meanSd'),
  decimal('estimate', 'Estimate', 'estimate'),
  decimal('ciLower', 'CI lower', 'meanCi', 'estimate'),
  decimal('ciUpper', 'CI upper', 'meanCi', 'estimate'),
  { ...decimal('se', 'SE', 'meanSe', 'estimate'), help: 'For a ratio, the standard error of its logarithm.' },
  decimal('median', 'Median', 'median'),
  decimal('q1', 'Q1', 'median'),
  decimal('q3', 'Q3', 'median'),
  decimal('minimum', 'Min', 'median'),
  decimal('maximum', 'Max', 'median'),
  decimal('correlation', 'r', 'correlation'),
  count('truePositives', 'True positives', 'diagnostic'),
  count('falsePositives', 'False positives', 'diagnostic'),
  count('falseNegatives', 'False negatives', 'diagnostic'),
  count('trueNegatives', 'True negatives', 'diagnostic'),
  count('participants', 'n', 'events', ...MEANS, 'median', 'estimate', 'proportion', 'correlation'),
];

const IF_CLUSTER = { parent: { questionId: 'design', anyOf: ['cluster'] } };
const TO_ARM = { unit: 'result', target: 'arm' };

export const OUTCOMES = template(
  'Outcomes',
  'List your outcomes once. Reviewers fill in a table for each: events, means, medians, estimates and more.',
  [
    measured('design', 'Study design', 'choice', {
      required: true,
      options: options({ parallel: 'Parallel groups', cluster: 'Cluster', crossover: 'Crossover', other: 'Other' }),
    }),
    measured('clusterSize', 'Average cluster size', 'decimal', { min: '1', ...IF_CLUSTER }),
    measured('icc', 'Intracluster correlation (ICC)', 'decimal', { min: '0', max: '1', ...IF_CLUSTER }),
    measured('arm', 'Arms', 'unit', { help: 'One for each group that the study compares, including the control.' }),
    measured('control', 'Is this the control arm?', 'boolean', { unit: 'arm', required: true }),
    measured('control', 'Its control', 'reference', {
      id: 'ownControl',
      help: 'Needed only if the study has several control arms.',
      target: 'arm',
      parent: { questionId: 'control', anyOf: ['false'] },
    }),
    measured('outcome', 'Reported outcomes', 'unit'),
    measured('listedOutcome', 'Outcome of the review', 'choice', {
      id: 'listed',
      unit: 'outcome',
      options: options({ other: 'Another outcome' }),
    }),
    measured('format', 'Reported as', 'choice', { unit: 'outcome', required: true, options: options(FORMATS) }),
    measured('scale', 'Unit or scale', 'text', { unit: 'outcome', maxLength: 100 }),
    measured('direction', 'Direction of benefit', 'choice', {
      unit: 'outcome',
      options: options(DIRECTIONS),
    }),
    measured('score', 'Score', 'choice', {
      ...when(...MEANS, 'median', 'estimate'),
      options: options({ final: 'Final score', change: 'Change from baseline' }),
    }),
    measured('estimateType', 'Type of estimate', 'choice', {
      ...when('estimate'),
      required: true,
      options: options({
        OR: 'Odds ratio',
        RR: 'Risk ratio',
        HR: 'Hazard ratio',
        IRR: 'Rate ratio',
        RD: 'Risk difference',
        MD: 'Mean difference',
        SMD: 'Standardised mean difference',
      }),
    }),
    measured('ciLevel', 'Confidence level, if not 95%', 'decimal', {
      ...when('meanCi', 'estimate'),
      min: '50',
      max: '99.99',
    }),
    measured('time', 'Time points', 'unit', { unit: 'outcome' }),
    { id: 'result', label: 'Results', kind: 'unit', unit: 'time' },
    measured('arm', 'Arm', 'reference', { id: 'resultArm', required: true, ...TO_ARM, ...when(...ARM_FORMATS) }),
    measured('treatment', 'Treatment', 'reference', { id: 'treatmentArm', ...TO_ARM, ...when('estimate') }),
    measured('comparator', 'Compared with', 'reference', { id: 'controlArm', ...TO_ARM, ...when('estimate') }),
    measured('subgroup', 'Subgroup', 'text', {
      unit: 'result',
      maxLength: 100,
      ...when(...(Object.keys(FORMATS) as Format[])),
    }),
    ...NUMBERS,
    measured('notReported', 'Not reported', 'multichoice', {
      unit: 'result',
      options: NUMBERS.map(({ id, label }) => ({ id, label })),
    }),
  ],
);
