// Observational studies of stroke that report estimates, on a form that asks for their covariates.
import { randomUUID } from 'node:crypto';
import type { Schemas } from './caller.js';
import { ask, choice, QUESTIONS } from './outcome-form.js';
import type { OutcomeTable, Tree } from './results.js';

export const ESTIMATE_QUESTIONS = [
  choice('design', undefined, 'parallel', 'cluster', 'crossover', 'cohort', 'caseControl', 'crossSectional'),
  ...QUESTIONS.filter(({ id }) => id !== 'design').map((question) =>
    question.id === 'estimateType' ? choice('estimateType', 'outcome', 'OR', 'RR', 'HR') : question,
  ),
  ...['median', 'q1', 'q3'].map((id) => ask(id, 'decimal', 'result')),
  ask('adjustedFor', 'text', 'result'),
] as Schemas['QuestionInput'][];

/** Rows without an estimate are those of Drug and Placebo. An outcome's `$time` replaces "1 year". */
export const study =
  (design: string, ...tables: OutcomeTable[]) =>
  (): Tree => {
    const arms = ['Drug', 'Placebo'].map((arm, at) => ({ $id: randomUUID(), arm, control: at === 1 }));
    const armsOf = (row: Tree, at: number): Tree =>
      'estimate' in row ? { treatmentArm: [arms[0]!.$id], controlArm: [arms[1]!.$id] } : { resultArm: [arms[at]!.$id] };
    const instances = tables.map(([{ $time = '1 year', ...outcome }, ...rows]) => {
      const result = { instances: rows.map((row, at) => ({ result: 'Result', ...armsOf(row, at), ...row })) };
      return { outcome: 'Stroke', ...outcome, time: { instances: [{ time: $time, result }] } };
    });
    return { design, arm: { instances: arms }, outcome: { instances } };
  };

export const estimates = (estimateType: string, ...rows: Tree[]): OutcomeTable => [
  { format: 'estimate', estimateType },
  ...rows,
];

type Count = [events: number, participants: number | undefined];

const rowOf = ([events, participants]: Count): Tree => ({ events, ...(participants && { participants }) });

export const counts = (drug: Count, placebo: Count, outcome: Tree = {}): OutcomeTable => [
  { format: 'events', ...outcome },
  rowOf(drug),
  rowOf(placebo),
];

const estimate = (estimate: string, ciLower: string, ciUpper: string, participants: number) => ({
  estimate,
  ciLower,
  ciUpper,
  participants,
});

export const CRUDE = estimate('1.80', '1.40', '2.31', 1200);
export const ADJUSTED = { ...estimate('1.40', '1.05', '1.87', 1100), adjustedFor: 'age, sex' };

/** Two odds ratios, and two large cohorts with other measures. */
export const COHORTS = [
  study('caseControl', estimates('OR', ADJUSTED)),
  study('crossSectional', estimates('OR', { ...estimate('1.60', '1.20', '2.13', 2400), adjustedFor: 'age' })),
  study('cohort', estimates('HR', { ...estimate('1.02', '0.95', '1.10', 48000), adjustedFor: 'age, smoking' })),
  study('cohort', estimates('RR', { ...estimate('0.99', '0.90', '1.09', 31000), adjustedFor: 'age' })),
];
