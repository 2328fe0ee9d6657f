// The small changes after which a working team reads its reports.
import assert from 'node:assert/strict';
import type { Client } from './client.js';
import { addRecords, screen, sessionPath, type Review } from './review.js';

/** The generator uses no record number from here on. */
const FIRST_RECORD = 1_000_000;

type Session = { versionId: string; answers: { question: string; path: object[]; revision: string; value: unknown }[] };

const read = async <T>(client: Client, path: string) => JSON.parse((await client.get(path)).toString()) as T;

/** Returns a function that casts the first vote on another new record, up to `count` times. */
export async function prepareVotes(
  review: Review,
  firstNumber: number,
  count: number,
): Promise<() => Promise<unknown>> {
  const studies = await addRecords(review, firstNumber, firstNumber + count);
  const stage = `${review.path}/stages/${review.stages.abstracts}`;
  return () =>
    review.reviewers[0].post(`${stage}/studies/${studies.pop()}/decision`, { profileVersion: 1, decision: 'include' });
}

/**
 * Returns a function that reverses a vote on a full text. A vote on an abstract would train the ranking up to a second
 * later, and slow down whatever is measured then.
 */
export async function prepareFullTextVote(review: Review): Promise<() => Promise<void>> {
  const [study] = await addRecords(review, FIRST_RECORD, FIRST_RECORD + 1);
  await screen(review, review.stages.abstracts, study!, { decision: 'include' });
  const path = `${review.path}/stages/${review.stages.fullTexts}/studies/${study}/decision`;
  const votes = [{ decision: 'include' }, { decision: 'exclude', reason: 'design' }];
  let baseDecision: string | undefined;
  return async () => {
    const request = { ...votes.reverse()[0], profileVersion: 1, baseDecision };
    baseDecision = (await review.reviewers[0].post<{ decisionId: string }>(path, request)).decisionId;
  };
}

/** Returns a function that corrects one number of a pooled study: both reviewers change it, and it is approved. */
export async function prepareCorrections(review: Review): Promise<() => Promise<unknown>> {
  const { admin, path, form, stages } = review;
  type Listed = { items: { studyId: string }[] };
  const { items } = await read<Listed>(admin, `${path}/prisma/studies?count=total_studies_ma&limit=20`);
  return async () => {
    const session = sessionPath(review, items.pop()!.studyId);
    for (const reviewer of review.reviewers) {
      const { versionId, answers } = await read<Session>(reviewer, session);
      const means = answers.filter(({ question }) => question === 'mean');
      /* The reviewers' instances have different ids, so a value that occurs once names the same result for both. */
      const [old] = means
        .filter(({ value }) => means.filter((other) => other.value === value).length === 1)
        .sort((a, b) => Number(a.value) - Number(b.value));
      const changed = [{ question: 'mean', path: old!.path, baseRevision: old!.revision, value: '29.9' }];
      const bases = { stage: stages.extraction, formVersion: 1, baseVersion: versionId, draft: null };
      await reviewer.post(`${session}/complete`, { ...bases, answers: changed });
    }
    type Approval = { result: { approval: { approved: number } } };
    const { result } = await admin.post<Approval>(`${path}/forms/${form}/tasks/approve`, {});
    assert.equal(result.approval.approved, 1);
  };
}
