// A form that nests like the outcomes template, and reviews whose final answers are on it.
import type { Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { approve } from './gold.js';
import { complete, type Tree } from './results.js';
import { Review } from './review.js';

export const ask = (id: string, kind: string, unit?: string, more = {}) => ({
  id,
  label: id,
  kind,
  unit,
  measures: id,
  ...more,
});
export const choice = (id: string, unit: string | undefined, ...ids: string[]) =>
  ask(id, 'choice', unit, { options: ids.map((id) => ({ id, label: id })) });
export const QUESTIONS = [
  choice('design', undefined, 'parallel'),
  choice('biasOverall', undefined, 'Low', 'High'),
  { id: 'children', label: 'In children', kind: 'boolean' },
  ask('arm', 'unit'),
  ask('control', 'boolean', 'arm'),
  ask('outcome', 'unit'),
  ask('listed', 'choice', 'outcome', {
    measures: 'listedOutcome',
    options: [{ id: 'pain', label: 'Pain', outcome: { type: 'meanSd', unit: 'VAS', direction: 'lower' } }],
  }),
  choice('format', 'outcome', 'events', 'meanSd', 'estimate'),
  ask('scale', 'text', 'outcome'),
  choice('direction', 'outcome', 'lower', 'higher'),
  choice('estimateType', 'outcome', 'HR', 'MD', 'RD'),
  ask('time', 'unit', 'outcome'),
  { id: 'result', label: 'Results', kind: 'unit', unit: 'time' },
  ...Object.entries({ resultArm: 'arm', treatmentArm: 'treatment', controlArm: 'comparator' }).map(([id, measures]) =>
    ask(id, 'reference', 'result', { measures, target: 'arm' }),
  ),
  ...['events', 'participants'].map((id) => ask(id, 'integer', 'result')),
  ...['mean', 'sd', 'se', 'estimate', 'ciLower', 'ciUpper'].map((id) => ask(id, 'decimal', 'result')),
] as Schemas['QuestionInput'][];

export async function add(review: Review, studies: (() => Tree)[]): Promise<Review> {
  const person = await review.member('reviewer');
  for (const study of studies) {
    await review.addStudies([{ customId: `S${review.studies.length}` }]);
    await complete(review, person, review.studies.at(-1)!, study());
  }
  await approve(review);
  return review;
}

export async function reviewOf(daemon: Daemon, studies: (() => Tree)[], questions = QUESTIONS): Promise<Review> {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, questions);
  return add(review, studies);
}
