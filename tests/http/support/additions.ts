import { idle } from './adoption.js';
import { questions, type Review } from './review.js';
import { body } from './screening.js';

/** Publishes the usual form with one more question, which the finished studies are asked. */
export async function askForAdditions(review: Review): Promise<void> {
  const form = `${review.path}/forms/${review.form}`;
  const baseVersion = async (): Promise<number> => (await body(review.admin.get(form))).version;
  const added = { id: 'country', label: 'In which country?', kind: 'text' };
  await body(
    review.admin.post(`${form}/draft`, { baseVersion: await baseVersion(), questions: [...questions, added] }),
  );
  const policy = { completed: 'keepCounted', askAdditions: true };
  await body(review.admin.post(`${form}/publications`, { baseVersion: await baseVersion(), policy }));
  await idle(review);
}
