import type { Review } from './review.js';
import { body } from './screening.js';

export const importText = (review: Review, text: string) =>
  body(
    review.admin.finish(`${review.path}/imports`, {
      text,
      headers: { 'Content-Type': 'application/octet-stream' },
    }),
  );

/** In order of title. */
export async function studiesOf(review: Review): Promise<Record<string, unknown>[]> {
  const { items } = await body(review.admin.get(`${review.path}/studies`));
  return items.sort((a: { title: string }, b: { title: string }) => a.title.localeCompare(b.title));
}

export const risOf = async (review: Review, query = '') =>
  (await review.admin.get(`${review.path}/exports/references.ris${query}`)).text;
