// A model's run, as a script would make it.
import type { Schemas } from './caller.js';
import type { Review } from './review.js';
import { body, type Screening } from './screening.js';

export type Question = Schemas['ModelQuestion'];

export const RUN = { profileVersion: 1, model: 'small', origin: 'https://models.test', prompt: 'Keep the trials.' };

export const startRun = async ({ review, path }: Screening): Promise<string> =>
  (await body(review.admin.post(`${path}/model-runs`, RUN))).id;

export async function unread({ admin, path }: Review, run: string, limit = 100): Promise<Question[]> {
  const questions: Question[] = [];
  for (let cursor: string | null = ''; cursor !== null;) {
    const page = await body(admin.get(`${path}/model-runs/${run}/questions?limit=${limit}${cursor}`));
    questions.push(...page.items);
    cursor = page.next && `&cursor=${page.next}`;
  }
  return questions;
}

export async function readAll(review: Review, run: string, answer: (question: Question) => object): Promise<void> {
  const readings = (await unread(review, run)).map((question) => ({ studyId: question.studyId, ...answer(question) }));
  while (readings.length > 0)
    await body(review.admin.post(`${review.path}/model-runs/${run}/readings`, { readings: readings.splice(0, 50) }));
}
