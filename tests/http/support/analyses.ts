import assert from 'node:assert/strict';
import type { Schemas } from './caller.js';
import type { Review } from './review.js';
import { body } from './screening.js';

export const proposed = (review: Review): Promise<Schemas['AnalysisProposals']> =>
  body(review.admin.get(`${review.path}/analysis-proposals`));

/** Also checks that every study has either rows or a reason, and that cached data give the same plot. */
export async function pooled(review: Review, id: string, query = ''): Promise<Schemas['AnalysisResult']> {
  const result: Schemas['AnalysisResult'] = await body(
    review.admin.get(`${review.path}/analyses/${id}/result${query}`),
  );
  for (const study of result.studies)
    assert.equal(
      result.rows.some((row) => row.studyId === study.id),
      study.reason === undefined,
      study.label,
    );
  assert.equal(
    (await review.admin.get(`${review.path}/analyses/${id}/exports/forest.svg${query}`)).text,
    result.forestSvg,
  );
  return result;
}

/** Stores the first proposal with these changes, and returns its id. A sham's comes last. */
export async function confirm(review: Review, changes: object = {}): Promise<string> {
  const { proposals, sorting } = await proposed(review);
  // Proposals with equally many studies come in the order of the arms' random ids.
  const sham = sorting.interventions.find(({ name }) => name === 'Sham');
  const { definition } =
    proposals.find((proposal) => !sham || proposal.definition.interventionId !== sham.id) ?? proposals[0]!;
  return (
    await body(review.admin.post(`${review.path}/analyses`, { definition: { ...definition, ...changes }, sorting }))
  ).id;
}

/** Changes these members of the review's statistical methods. */
export async function chooseMethods(review: Review, members: Partial<Schemas['ReviewMethods']>, changesAll?: boolean) {
  const { methods } = await body(review.admin.get(`${review.path}/analyses`));
  return body(
    review.admin.post(`${review.path}/protocol/methods`, { methods: { ...methods, ...members }, changesAll }),
  );
}

/** Changes these members of a stored analysis. */
export async function redefine(review: Review, id: string, members: object): Promise<Schemas['AnalysisResult']> {
  const { version, definition } = (await pooled(review, id)).analysis;
  const request = { baseVersion: version, definition: { ...definition, ...members }, resetsOmitted: true };
  await body(review.admin.post(`${review.path}/analyses/${id}`, request));
  return pooled(review, id);
}
