import assert from 'node:assert/strict';
import type { Schemas } from './caller.js';
import type { Review } from './review.js';
import { body } from './screening.js';

/** The proposals that keep the interventions apart. A release before 0.9.0 has no others, and refuses the parameter. */
export async function proposed(review: Review): Promise<Schemas['AnalysisProposals']> {
  const path = `${review.path}/analysis-proposals`;
  const apart = await review.admin.get(`${path}?withProtocol=false`);
  return body(apart.status === 400 ? review.admin.get(path) : Promise.resolve(apart));
}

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

/** Accepts the suggestion for every arm, stores the first proposal with these changes, and returns its id. A sham's comes last. */
export async function confirm(review: Review, changes: object = {}): Promise<string> {
  const { proposals, sorting, arms } = await proposed(review);
  // Proposals with equally many studies come in the order of the arms' random ids.
  const sham = sorting.interventions.find(({ name }) => name === 'Sham');
  const { definition } =
    proposals.find((proposal) => !sham || proposal.definition.interventionId !== sham.id) ?? proposals[0]!;
  const request = { definition: { ...definition, ...changes }, sorting };
  const sides = [request.definition.interventionId, request.definition.comparatorId];
  if (arms.some((arm) => arm.new) && sorting.interventions.some(({ id }) => !sides.includes(id))) {
    const { version } = await body(review.admin.post(`${review.path}/interventions`, { sorting }));
    request.sorting = { ...sorting, version };
  }
  return (await body(review.admin.post(`${review.path}/analyses`, request))).id;
}

/** Changes these members of the review's statistical methods. */
export async function chooseMethods(review: Review, members: Partial<Schemas['ReviewMethods']>, changesAll?: boolean) {
  const { methods } = await body(review.admin.get(`${review.path}/analyses`));
  return body(
    review.admin.post(`${review.path}/protocol/methods`, { methods: { ...methods, ...members }, changesAll }),
  );
}

/** The members of a request that sends a stored definition with these changes. An undefined member is cleared. */
export function changed(stored: object, members: object) {
  const definition = { ...stored, ...members } as Schemas['AnalysisDefinitionInput'];
  return { definition, clear: undefinedIn(definition) };
}

const undefinedIn = (settings: object) =>
  Object.entries(settings).flatMap(([name, value]) => (value === undefined ? [name] : []));

/** Changes these members of a stored analysis. */
export async function redefine(review: Review, id: string, members: object): Promise<Schemas['AnalysisResult']> {
  const { version, definition } = (await pooled(review, id)).analysis;
  const request = { baseVersion: version, ...changed(definition, members) };
  await body(review.admin.post(`${review.path}/analyses/${id}`, request));
  return pooled(review, id);
}

/** Replaces the protocol's statements with these. The kind of question and the subjects stay, unless they are given. */
export async function restate(review: Review, statements: object) {
  const { version, statements: stored }: Schemas['Protocol'] = await body(review.admin.get(`${review.path}/protocol`));
  const cleared = Object.fromEntries(Object.keys(stored).map((name) => [name, undefined]));
  const next = { ...cleared, kind: stored.kind, subjects: stored.subjects, ...statements };
  return body(
    review.admin.post(`${review.path}/protocol`, { baseVersion: version, statements: next, clear: undefinedIn(next) }),
  );
}
