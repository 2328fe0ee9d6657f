// A strict review with every kind of stage in which work can be hidden.
import { fileOf } from './bulk.js';
import type { Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { settled } from './publishing.js';
import { Review, questions } from './review.js';
import { Screening, body } from './screening.js';

export const DESIGN: Schemas['QuestionInput'][] = [{ id: 'design', label: 'Design', kind: 'text' }];

/** A priority screening stage, a stage with a form, a stage with both, and one that shares the latter's form. */
export async function blindedReview(daemon: Daemon, titles: string[]) {
  const review = await Review.blinded(daemon);
  const { admin, path } = review;
  await review.addForm({ target: 2 }, questions);
  const exclusionReasons = [{ id: 'animals', label: 'Animals' }];
  const screening = await Screening.add(
    review,
    { agreement: { mode: 'dual' }, exclusionReasons },
    { order: 'priority' },
  );
  const form = await body(admin.post(`${path}/forms`, { name: 'Data', capacity: { target: 1 }, questions: DESIGN }));
  const combined = await Screening.add(review, { agreement: { mode: 'dual' } }, { formId: form.id, name: 'Both' });
  const sharing = await body(
    admin.post(`${path}/stages`, { name: 'Same form', formId: form.id, clear: ['requiresInclude'] }),
  );
  await body(admin.post(`${path}/forms/${form.id}/publications`, { baseVersion: 3 }));
  const file = fileOf(['title', ...titles].join('\n'));
  const imported: string = (await body(admin.finish(`${path}/imports`, file))).id;
  const studies: Schemas['StudyView'][] = (await body(admin.get(`${path}/studies`))).items;
  review.studies = titles.map((title) => studies.find((study) => study.title === title)!.id);
  await settled(review);
  return { review, screening, combined, combinedForm: form.id as string, sharing: sharing.id as string, imported };
}
