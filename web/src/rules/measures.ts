// What a form's questions measure.
import type { Question } from './tree';

const measuresAny = (questions: Question[], ...wanted: Question['measures'][]): boolean =>
  questions.some(({ measures }) => wanted.includes(measures));

export const hasEffects = (questions: Question[]): boolean =>
  measuresAny(
    questions,
    'events',
    'mean',
    'sd',
    'se',
    'median',
    'eventCount',
    'estimate',
    'cases',
    'correlation',
    'truePositives',
  );
export const hasJudgements = (questions: Question[]): boolean => measuresAny(questions, 'biasDomain', 'biasOverall');
