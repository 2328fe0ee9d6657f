// The common commands, by their operation ids. Each prepares one call, which can be repeated, and returns it.
import { randomUUID } from 'node:crypto';
import type { Schemas } from '../../../http/support/caller.js';
import { judgement, seen } from '../../../http/support/grade.js';
import type { Client } from '../client.js';
import type { Work } from '../costs.js';
import type { FullReview } from '../full_review.js';
import { addRecords, answersOf, recordOf, screen, sessionPath } from '../review.js';

const INCLUDE = { profileVersion: 1, decision: 'include' };
const EXCLUDE = { profileVersion: 1, decision: 'exclude', reason: 'design' };

let nextNumber = 3_000_000;
const addRecord = async (review: FullReview) => (await addRecords(review, nextNumber, ++nextNumber))[0]!;
const abstractPath = ({ path, stages }: FullReview, study: string) =>
  `${path}/stages/${stages.abstracts}/studies/${study}`;
const basesOf = ({ stages }: FullReview) => ({ stage: stages.extraction, formVersion: 1, baseVersion: null });
const posting = (person: Client, path: string, request: object): Work => {
  return () => person.post(path, request);
};

export async function addStudyToExtract(review: FullReview): Promise<string> {
  const study = await addRecord(review);
  for (const stage of [review.stages.abstracts, review.stages.fullTexts]) await screen(review, stage, study, INCLUDE);
  return study;
}

/** All 400 answers of a new study. */
const extracting = (command: 'save' | 'complete') => async (review: FullReview) => {
  const path = sessionPath(review, await addStudyToExtract(review));
  return posting(review.reviewers[0], `${path}/${command}`, { ...basesOf(review), draft: null, answers: answersOf(1) });
};

/** Returns the path of a new study's form, which both reviewers have completed alike. */
async function addComparison(review: FullReview): Promise<string> {
  const path = sessionPath(review, await addStudyToExtract(review));
  for (const reviewer of review.reviewers)
    await reviewer.post(`${path}/complete`, { ...basesOf(review), draft: null, answers: answersOf(2) });
  return path.replace(/\/session$/, '');
}

export const commands: Record<string, (review: FullReview) => Work | Promise<Work>> = {
  nextStudy: async (review) => {
    const { reviewers, path, stages } = review;
    await reviewers[0].post(`${abstractPath(review, await addRecord(review))}/decision`, INCLUDE); // retrains the ranking
    return posting(reviewers[1], `${path}/stages/${stages.abstracts}/next`, {});
  },
  decide: async (review) =>
    posting(review.reviewers[0], `${abstractPath(review, await addRecord(review))}/decision`, INCLUDE),
  adjudicate: async (review) => {
    const path = abstractPath(review, await addRecord(review));
    const inputs = [];
    for (const [at, vote] of [INCLUDE, EXCLUDE].entries())
      inputs.push((await review.reviewers[at]!.post<{ decisionId: string }>(`${path}/decision`, vote)).decisionId);
    return posting(review.admin, `${path}/adjudication`, { ...EXCLUDE, inputs });
  },
  addTag: ({ admin, path, ids }) => posting(admin, `${path}/studies/${ids.study}/tags`, { name: `T${nextNumber++}` }),
  writeMessage: ({ admin, path, ids, stages }) =>
    posting(admin, `${path}/studies/${ids.study}/discussion`, { stageId: stages.fullTexts, text: 'See table 2.' }),
  addStudies: ({ admin, path }) => posting(admin, `${path}/studies/batch`, { studies: [recordOf(nextNumber++)] }),
  correctStudy: async ({ admin, path, ids }) => {
    const { metadataVersion } = await admin.read<{ metadataVersion: number }>(`${path}/studies/${ids.study}`);
    const set = { journal: `Journal ${nextNumber++}` };
    return posting(admin, `${path}/studies/${ids.study}/correction`, { metadataVersion, set });
  },
  removeStudy: async (review) =>
    posting(review.admin, `${review.path}/studies/${await addRecord(review)}/remove`, { reason: 'A test record' }),
  mergeStudy: async (review) =>
    posting(review.admin, `${review.path}/studies/${await addRecord(review)}/merge`, { into: await addRecord(review) }),
  linkReport: async (review) =>
    posting(review.admin, `${review.path}/studies/${await addRecord(review)}/link`, { mainReportId: review.ids.study }),
  uploadFile:
    ({ admin, path, ids }) =>
    () =>
      admin.upload(`${path}/studies/${ids.study}/files?name=more.pdf`, `%PDF-1.7\n${randomUUID().repeat(30_000)}`),
  setProtocol: async ({ admin, path }) => {
    const { version, statements } = await admin.read<Schemas['Protocol']>(`${path}/protocol`);
    const next = { ...statements, funding: `Grant ${nextNumber++}` };
    return posting(admin, `${path}/protocol`, { baseVersion: version, statements: next });
  },
  updateAnalysis: async ({ admin, path }) => {
    const { id, version, definition } = (await admin.read<Schemas['AnalysisList']>(`${path}/analyses`)).items[1]!;
    const next = { ...definition, name: `Analysis ${nextNumber++}` };
    return posting(admin, `${path}/analyses/${id}`, { baseVersion: version, definition: next });
  },
  updateSynthesis: async ({ admin, path, ids }) => {
    const { synthesis } = await admin.read<Schemas['SynthesisResult']>(`${path}/syntheses/${ids.themes}/result`);
    const definition = { ...synthesis.definition, name: `Themes ${nextNumber++}` };
    return posting(admin, `${path}/syntheses/${ids.themes}`, { baseVersion: synthesis.version, definition });
  },
  rateCertainty: async ({ admin, path, ids }) => {
    const { tables } = await admin.read<Schemas['GradeSummary']>(`${path}/summary-of-findings`);
    const rating = { ...seen(tables[0]!.rows[0]!), judgement: judgement({ imprecision: [1, `Few ${nextNumber++}`] }) };
    return posting(admin, `${path}/grade-tables/${ids.gradeTable}/rate`, rating);
  },
  acceptFinding: async ({ admin, path }) => {
    const { findings } = await admin.read<Schemas['ReviewChecks']>(`${path}/checks`);
    const { id } = findings.find(({ accepted, kind }) => !accepted && kind !== 'outdatedRating')!;
    return posting(admin, `${path}/checks/accept`, { findingId: id, reason: 'Intended' });
  },
  saveVersion: ({ admin, path }) => posting(admin, `${path}/versions`, { name: `Version ${nextNumber++}` }),
  // These add included studies, and would make the reports above larger at the usual size.
  putDraft: async (review) => {
    const path = `${sessionPath(review, await addStudyToExtract(review))}/draft`;
    const content = { answers: answersOf(1), withdrawn: [] };
    const draft = { ...basesOf(review), holder: randomUUID(), writeSeq: 1, content };
    return () => review.reviewers[0].send('PUT', path, { 'If-None-Match': '*' }, draft);
  },
  save: extracting('save'),
  complete: extracting('complete'),
  startTask: async (review) => posting(review.admin, `${await addComparison(review)}/task/start`, {}),
  completeReconciliation: async (review) => {
    const path = await addComparison(review);
    await review.admin.post(`${path}/task/start`, {});
    const { task, inputEtag, draftEtag } = await review.admin.read<Schemas['ComparisonView']>(`${path}/task`);
    const bases = { generation: task.generation, inputEtag, draftEtag, baseGold: null, baseVersion: null };
    return posting(review.admin, `${path}/task/complete`, { ...bases, resolution: { answers: [] } });
  },
};
