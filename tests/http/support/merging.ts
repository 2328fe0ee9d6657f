import assert from 'node:assert/strict';
import type { Schemas } from './caller.js';
import type { Review } from './review.js';
import { body } from './screening.js';

/** Run an operation that must succeed, and return its result. */
export async function operate(review: Review, path: string, request: object = {}): Promise<Schemas['OperationResult']> {
  const operation = await body(review.admin.finish(`${review.path}/${path}`, { body: request }));
  assert.equal(operation.status, 'succeeded', operation.refusal);
  return operation.result;
}

export const merge = (review: Review, study: string, into: string, more: object = {}) =>
  operate(review, `studies/${study}/merge`, { into, ...more });
export const split = (review: Review, study: string) => operate(review, `studies/${study}/split`);
export const find = async (review: Review, request: object = {}) =>
  (await operate(review, 'duplicates/find', request)).duplicates;
export const read = (review: Review, path: string) => body(review.admin.get(`${review.path}/${path}`));
export const answers = async (review: Review, query = '') =>
  (await review.admin.get(`${review.path}/forms/${review.form}/exports/answers.csv${query}`)).text;

/** Papers with different numbers are unrelated. */
export const paper = (n: number) => ({
  title: `Early walking after hip surgery, part ${n}`,
  authors: `Okafor${n}, N.`,
  year: 2015,
  journal: 'Gait Research',
});
