// Animal experiments with a sham, on the form of the template for animal studies.
import { randomUUID } from 'node:crypto';
import type { Daemon } from './daemon.js';
import { add } from './outcome-form.js';
import type { Tree } from './results.js';
import { Review } from './review.js';
import { body } from './screening.js';

type Cohort = [mean: number, se: number, n: number];

/** Each cohort but the one called Sham names that as its sham. */
export const cohorts =
  (groups: Record<string, Cohort>, outcome: Tree = {}, controls = ['Vehicle']) =>
  (): Tree => {
    const arms = Object.keys(groups).map((arm) => ({ $id: randomUUID(), arm, control: controls.includes(arm) }));
    const sham = arms.find(({ arm }) => arm === 'Sham');
    const rows = Object.values(groups).map(([mean, se, participants], at) => ({
      result: 'Result',
      resultArm: [arms[at]!.$id],
      mean: `${mean}`,
      se: `${se}`,
      participants,
    }));
    const time = { instances: [{ time: '7 days', result: { instances: rows } }] };
    return {
      design: 'parallel',
      arm: { instances: arms.map((arm) => (sham && arm !== sham ? { ...arm, sham: [sham.$id] } : arm)) },
      outcome: { instances: [{ outcome: 'Infarct volume', format: 'meanSe', scale: 'mm3', ...outcome, time }] },
    };
  };

export const TWO_DOSES = cohorts({
  'Drug 1 mg': [25, 4, 8],
  'Drug 10 mg': [16, 3, 8],
  Vehicle: [40, 3, 12],
  Sham: [4, 1, 6],
});

export async function animalReview(daemon: Daemon, studies: (() => Tree)[]): Promise<Review> {
  const review = await Review.create(daemon);
  const { items, reviewKinds } = await body(review.admin.get('/v1/form-templates'));
  const withId = (list: any[], wanted: string) => list.find(({ id }) => id === wanted);
  const { additions } = withId(reviewKinds, 'animals').sections.find(
    ({ templateId }: any) => templateId === 'outcomes',
  );
  await review.addForm({ target: 1 }, [...withId(items, 'outcomes').questions, ...additions]);
  return add(review, studies);
}
