// Slow downloads, imports and versions at once, beside a reviewer who keeps saving.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { setTimeout } from 'node:timers/promises';
import { createAnalyses } from './changes.js';
import { Client } from './client.js';
import { reviewFile } from './project_import.js';
import { addRecords, screen, sessionPath, answersOf, type Review } from './review.js';

const DOWNLOADS = 30;
const IMPORTS = 8;
const VERSIONS = 8;
const SAVE_PAUSE_MS = 250;
const SAVED_RECORD = 2_000_000;

const atOnce = <T>(count: number, work: (index: number) => Promise<T>) =>
  Promise.all(Array.from({ length: count }, (_, i) => work(i)));

/** Reads only the head. The response is a page, or a refusal that may be retried. */
async function beginDownload(reader: Client, path: string): Promise<IncomingMessage> {
  const request = get(reader.daemon.api + path, { agent: false, headers: { Authorization: `Bearer ${reader.token}` } });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  assert.ok([200, 429].includes(response.statusCode!), `a download got ${response.statusCode}`);
  return response;
}

/** Each Save names the one before as its base, so a lost one fails the next. Returns their times in milliseconds. */
async function saveUntil(review: Review, study: string, isOver: () => boolean): Promise<number[]> {
  type Receipt = { versionId: string; answers: { question: string; path: object[]; revision: string }[] };
  const [reviewer] = review.reviewers;
  const bases = { stage: review.stages.extraction, formVersion: 1, draft: null };
  const save = (changes: object) =>
    reviewer.post<Receipt>(`${sessionPath(review, study)}/save`, { ...bases, ...changes });
  const retries = reviewer.retries;
  const timesMs: number[] = [];
  let receipt = await save({ baseVersion: null, answers: answersOf(0) });
  while (!isOver()) {
    const { question, path, revision } = receipt.answers.find((answer) => answer.question === 'events')!;
    const answers = [{ question, path, value: 1000 + timesMs.length, baseRevision: revision }];
    const start = performance.now();
    receipt = await save({ baseVersion: receipt.versionId, answers });
    timesMs.push(performance.now() - start);
    await setTimeout(SAVE_PAUSE_MS);
  }
  assert.equal(reviewer.retries, retries, 'no Save is refused');
  return timesMs;
}

/** Returns the times of the Saves. Fails unless every import and version succeeds in the end. */
export async function crowd(review: Review, importedStudies: number): Promise<number[]> {
  const { admin, path } = review;
  const file = reviewFile(importedStudies, importedStudies / 4);
  const people = Array.from({ length: IMPORTS }, () => new Client(admin.daemon));
  const [study = ''] = await addRecords(review, SAVED_RECORD, SAVED_RECORD + 1);
  await screen(review, review.stages.abstracts, study, { decision: 'include' });
  await screen(review, review.stages.fullTexts, study, { decision: 'include' });
  for (const { id } of people) await admin.post(`${path}/members`, { investigatorId: id, roles: ['admin'] });
  await createAnalyses(review);
  const { id } = await admin.post(`${path}/versions`, { name: 'Published' });
  let isOver = false;
  const work = Promise.all([
    atOnce(DOWNLOADS, (i) => beginDownload(people[i % IMPORTS]!, `${path}/versions/${id}/review.html`)),
    atOnce(IMPORTS, (i) => people[i]!.upload('/v1/project-imports?fileName=review.rm5', file)),
    atOnce(VERSIONS, (i) => admin.post(`${path}/versions`, { name: `Draft ${i + 1}` })),
  ]).finally(() => (isOver = true));
  const [[downloads], timesMs] = await Promise.all([work, saveUntil(review, study, () => isOver)]);
  const pages = downloads.filter(({ statusCode }) => statusCode === 200);
  assert.ok(pages.length >= IMPORTS, `only ${pages.length} downloads began`);
  console.log(`crowd: ${pages.length} pages of ${pages[0]?.headers['content-length']} bytes, ${timesMs.length} Saves`);
  for (const download of downloads) download.destroy();
  return timesMs;
}
