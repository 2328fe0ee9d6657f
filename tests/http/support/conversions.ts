// Trials of pain that report it in ways that need a conversion.
import { randomUUID } from 'node:crypto';
import type { Schemas } from './caller.js';
import { ask, choice, QUESTIONS } from './outcome-form.js';
import type { Tree } from './results.js';

export const CONVERSION_QUESTIONS = [
  ...QUESTIONS.map((question) =>
    question.id === 'estimateType' ? choice('estimateType', 'outcome', 'OR', 'RR', 'HR', 'MD') : question,
  ),
  choice('score', 'outcome', 'final', 'change'),
  ...['median', 'q1', 'q3', 'minimum', 'maximum', 'pValue', 'tValue'].map((id) => ask(id, 'decimal', 'result')),
] as Schemas['QuestionInput'][];

/** The rows at each time, in the order of the arms. An estimate compares the first arm with the last. */
type Table = { outcome?: Tree; times: Record<string, Tree[]> };

export const atWeek8 = (rows: Tree[], outcome?: Tree): Table => ({ outcome, times: { '8 weeks': rows } });

/** The last arm is the control. */
export const trialOf =
  (tables: Table[], names = ['Drug', 'Placebo']) =>
  (): Tree => {
    const arms = names.map((arm, at) => ({ $id: randomUUID(), arm, control: at > 0 && at === names.length - 1 }));
    const rowOf = (row: Tree, at: number): Tree => ({
      result: 'Result',
      ...('estimate' in row
        ? { treatmentArm: [arms[0]!.$id], controlArm: [arms.at(-1)!.$id] }
        : { resultArm: [arms[at]!.$id] }),
      ...row,
    });
    const instances = tables.map(({ outcome, times }) => ({
      outcome: 'Pain',
      listed: 'pain',
      ...outcome,
      time: {
        instances: Object.entries(times).map(([time, rows]) => ({ time, result: { instances: rows.map(rowOf) } })),
      },
    }));
    return { design: 'parallel', arm: { instances: arms }, outcome: { instances } };
  };

export const mean = (value: number, sd?: number, more: Tree = {}): Tree => ({
  mean: `${value}`,
  ...(sd && { sd: `${sd}` }),
  participants: 50,
  ...more,
});

export const median = (value: number, q1: number, q3: number): Tree => ({
  median: `${value}`,
  q1: `${q1}`,
  q3: `${q3}`,
  participants: 50,
});

export const trial = (...rows: Tree[]) => trialOf([atWeek8(rows)]);

/** Mean differences of −2 and −4, with SDs of 4 and of 6. */
export const REPORTED = [trial(mean(6, 4), mean(8, 4)), trial(mean(5, 6), mean(9, 6))];
export const MEDIANS = trial(median(5, 3, 9), median(9, 7, 11));
export const RESPONDERS = trial({ events: 4, participants: 123 }, { events: 11, participants: 139 });
