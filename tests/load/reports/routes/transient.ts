// What some routes need and the review's dump lacks: short-lived records, the server's own, and further ids.
import { randomUUID } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import { asOperator, type Schemas } from '../../../http/support/caller.js';
import { loadRetractions, retractionFile } from '../../../http/support/retractions.js';
import { Client } from '../client.js';
import type { FullReview } from '../full_review.js';
import { answersOf, recordOf, sessionPath } from '../review.js';
import { addStudyToExtract } from './commands.js';
import { readerOf, type Reader } from './download.js';

type Published = { publishedVersionId: string };

/** A tab has a draft, and a second one has left a copy beside it. */
async function addDraft(review: FullReview) {
  const [reviewer] = review.reviewers;
  const study = await addStudyToExtract(review);
  const path = `${sessionPath(review, study)}/draft`;
  const put = (condition: Record<string, string>) =>
    fetch(reviewer.daemon.api + path, {
      method: 'PUT',
      headers: { ...condition, Authorization: `Bearer ${reviewer.token}`, 'Content-Type': 'application/json' },
      body: JSON.stringify({
        ...{
          stage: review.stages.extraction,
          formVersion: 1,
          baseVersion: null,
          holder: randomUUID(),
          writeSeq: 1,
        },
        content: { answers: answersOf(0), withdrawn: [] },
      }),
    });
  const { sessionId, etag } = (await (await put({ 'If-None-Match': '*' })).json()) as Schemas['AutosaveReceipt'];
  const { copyId } = (await (await put({ 'If-Match': `"${etag}"` })).json()) as { copyId: string };
  return { draftStudy: study, draftSession: sessionId, draftCopy: copyId };
}

/** A request to change a completed stage, in a project of its own, because the review's stages stay open. */
async function addChangeRequest({ admin }: FullReview) {
  const { id: project } = await admin.post('/v1/projects', { name: 'Completed' });
  const path = `/v1/projects/${project}`;
  const profile = await admin.post(`${path}/profiles`, {
    name: 'All',
    definition: { agreement: { mode: 'single' } },
  });
  await admin.post(`${path}/profiles/${profile.id}/publications`, { baseVersion: 1 });
  const stage = await admin.post(`${path}/stages`, { name: 'All', profileId: profile.id, clear: ['requiresInclude'] });
  await admin.post(`${path}/stages/${stage.id}/complete`, {});
  const change = { settings: { baseVersion: 1, sessionTimeoutMinutes: 7 } };
  const { id } = await admin.post(`${path}/stages/${stage.id}/change-requests`, { reason: 'Longer', change });
  return { otherProject: project, changeRequest: id };
}

/** What the successor of a reviewer is offered of 400 answers. In a project of its own, so that nobody leaves the review. */
async function addSuccession({
  admin,
  reviewers,
  path: reviewPath,
  form: reviewForm,
}: FullReview): Promise<[Reader, string]> {
  const [leaver, colleague] = reviewers;
  const successor = new Client(admin.daemon);
  const path = `/v1/projects/${(await admin.post('/v1/projects', { name: 'Succession' })).id}`;
  for (const { id } of [...reviewers, successor])
    await admin.post(`${path}/members`, { investigatorId: id, roles: ['reviewer'] });
  const { publishedVersionId } = await admin.read<Published>(`${reviewPath}/forms/${reviewForm}`);
  const { questions } = await admin.read<{ questions: object[] }>(
    `${reviewPath}/forms/${reviewForm}/versions/${publishedVersionId}`,
  );
  const { id: form } = await admin.post(`${path}/forms`, { name: 'Outcomes', capacity: { target: 2 }, questions });
  const stage = await admin.post(`${path}/stages`, { name: 'Extraction', formId: form, clear: ['requiresInclude'] });
  await admin.post(`${path}/forms/${form}/publications`, { baseVersion: 2 });
  const { rows } = await admin.post<{ rows: { studyId: string }[] }>(`${path}/studies/batch`, {
    studies: [recordOf(0)],
  });
  const session = `${path}/studies/${rows[0]!.studyId}/forms/${form}/session`;
  const bases = { stage: stage.id, formVersion: 1, baseVersion: null, draft: null };
  for (const person of [leaver, colleague])
    await person.post(`${session}/complete`, { ...bases, answers: answersOf(0) });
  await admin.post(`${path}/forms/${form}/tasks/approve`, {});
  const { version } = await admin.read<{ version: number }>(`${path}/forms/${form}`);
  const dose = { id: 'addedDose', label: 'Dose', kind: 'text', unit: 'arm', required: true };
  const edited = await admin.post<{ version: number }>(`${path}/forms/${form}/draft`, {
    baseVersion: version,
    questions: [...questions, dose],
  });
  const policy = { completed: 'keepCounted', askAdditions: true };
  await admin.post(`${path}/forms/${form}/publications`, { baseVersion: edited.version, policy });
  await admin.post(`${path}/members/${leaver.id}/release`, { successorId: successor.id });
  return [readerOf(successor), `${session}/prerequisites`];
}

async function addDeletedProject({ admin }: FullReview): Promise<string> {
  const { id } = await admin.post('/v1/projects', { name: 'Deleted' });
  await admin.post(`/v1/projects/${id}/enrolment`, { enrolled: false });
  await admin.send('DELETE', `/v1/projects/${id}`, { 'Idempotency-Key': randomUUID(), Prefer: 'wait=30' });
  return id;
}

async function addServerRecords({ admin, path }: FullReview): Promise<void> {
  const notices = Array.from({ length: 1000 }, (_, at) => ({ doi: `10.1000/${at * 1000 + 7}` }));
  await loadRetractions(admin.daemon, retractionFile(notices));
  await asOperator(admin.daemon, 'POST', `/v1/operator/people/${admin.id}/administrator`, { granted: true });
  await admin.post(`${path}/invitations`, { secret: randomUUID(), roles: ['reviewer'] });
}

/** A bubble plot needs one. */
async function addRegression({ admin, path }: FullReview): Promise<string> {
  const { items } = await admin.read<Schemas['AnalysisList']>(`${path}/analyses`);
  const definition = { ...items[0]!.definition, name: 'By year', moderators: ['$year'] };
  return (await admin.post(`${path}/analyses`, { definition })).id;
}

/** The index follows the store in the background. */
async function awaitIndex({ admin, path }: FullReview): Promise<void> {
  while ((await admin.read<{ indexing?: boolean }>(`${path}/studies?query=a&limit=1`)).indexing) await setTimeout(200);
}

export async function addTransient(review: FullReview) {
  const { admin, path, form, ids } = review;
  const formView = await admin.read<Published>(`${path}/forms/${form}`);
  const session = await review.reviewers[0].read<Schemas['SessionView']>(sessionPath(review, ids.study));
  const commandKey = randomUUID();
  await admin.send('POST', `${path}/studies/${ids.study}/tags`, { 'Idempotency-Key': commandKey }, { name: 'Read' });
  await addServerRecords(review);
  const transient = {
    formVersion: formView.publishedVersionId,
    profileVersion: (await admin.read<Published>(`${path}/profiles/${ids.profile}`)).publishedVersionId,
    session: session.sessionId,
    sessionVersion: session.versionId!,
    preview: (await admin.post(`${path}/forms/${form}/previews`, {})).id,
    regression: await addRegression(review),
    deletedProject: await addDeletedProject(review),
    prerequisites: await addSuccession(review),
    titleWord: recordOf(0).title.split(' ')[0]!,
    commandKey,
    ...(await addDraft(review)),
    ...(await addChangeRequest(review)),
  };
  await awaitIndex(review);
  return transient;
}

export type Transient = Awaited<ReturnType<typeof addTransient>>;
