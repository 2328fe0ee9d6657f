// The authors' files of a published review, and the project that recipes make of one.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { pooled, redefine } from '../support/analyses.js';
import { Caller, type Schemas } from '../support/caller.js';
import type { Daemon } from '../support/daemon.js';
import { testData } from '../support/data.js';
import { reconcile, taskPath } from '../support/gold.js';
import { confirmedImport } from '../support/recipes.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';

export function publishedFile(name: string) {
  const { path, skip } = testData(`published/${name}`);
  return { skip, read: () => readFileSync(path) };
}

/** The estimate and its limits, as in "0.89 (0.78 to 1.01)". */
export function printed(fit: Schemas['AnalysisFit'] | undefined, decimals: number, factor = 1): string {
  assert.ok(fit, 'nothing is pooled');
  const print = (number?: string) => (Number(number) * factor).toFixed(decimals);
  return `${print(fit.estimate)} (${print(fit.interval.lower)} to ${print(fit.interval.upper)})`;
}

/** The file must give one analysis. Without recipes, the proposed ones are used. */
export async function importSheet(
  daemon: Daemon,
  file: Buffer,
  recipes: Schemas['Recipe'][] | undefined,
  answers: Record<string, string>,
) {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const request = await confirmedImport(admin, file, answers, recipes);
  const review = Review.of(daemon, admin, (await body(admin.ask('POST', '/v1/project-imports', request))).id);
  const get = (path: string) => body(admin.get(review.path + path));
  const analyses: Schemas['Analysis'][] = (await get('/analyses')).items;
  assert.equal(analyses.length, 1);
  const stages: Schemas['StageView'][] = (await get('/stages')).items;
  review.form = analyses[0]!.definition.formId;
  review.stage = stages.find(({ formId }) => formId === review.form)!.id;
  const { publishedVersionId } = await get(`/forms/${review.form}`);
  const { questions }: Schemas['FormVersionView'] = await get(`/forms/${review.form}/versions/${publishedVersionId}`);
  const result = await pooled(review, analyses[0]!.id);
  const studyId = (label: string) => result.studies.find((study) => study.label === label)!.id;
  const questionId = (label: string) => questions.find((question) => question.label === label)!.id;

  /** Changes a study's only answer to the question, and makes it final. */
  async function enter(study: string, question: string, value: Schemas['AnswerValue']): Promise<void> {
    const session = review.session(studyId(study));
    const { answers, versionId: baseVersion }: Schemas['SessionView'] = await body(admin.get(session));
    const old = answers.find((answer) => answer.question === question);
    const changed = [{ question, path: old?.path, baseRevision: old?.revision ?? null, value }];
    const bases = { stage: review.stage, formVersion: 1, draft: null, baseVersion };
    await body(admin.post(`${session}/complete`, { ...bases, answers: changed }));
    await reconcile(admin, taskPath(review, studyId(study)), { answers: [] });
  }

  return {
    result,
    questionId,
    enter,
    without: (study: string) => [{ studyId: studyId(study), reason: 'The authors leave it out' }],
    redefine: (members: Partial<Schemas['AnalysisDefinition']>) => redefine(review, analyses[0]!.id, members),
  };
}
