// A reconciler's side of one task.
import type { Caller, Schemas } from './caller.js';
import { Review } from './review.js';
import { body } from './screening.js';

export const taskPath = (review: Review, study?: string) => review.session(study).replace(/\/session$/, '');

export const choose = (values: Record<string, unknown>) => ({
  answers: Object.entries(values).map(([question, value]) => ({ question, value, baseRevision: null })),
});

/** Start the task, and return its comparison with the bases for Save and Complete. */
export async function start(person: Caller, path: string) {
  await body(person.post(`${path}/task/start`, {}));
  const view: Schemas['ComparisonView'] = await body(person.get(`${path}/task`)),
    { task, inputEtag, draftEtag } = view;
  return {
    view,
    bases: { generation: task.generation, inputEtag, draftEtag, baseGold: task.goldId, baseVersion: task.versionId },
  };
}

export async function reconcile(person: Caller, path: string, resolution: object): Promise<Schemas['GoldView']> {
  await body(person.post(`${path}/task/complete`, { ...(await start(person, path)).bases, resolution }));
  return body(person.get(`${path}/gold`));
}

export const approve = async (review: Review, dryRun = false) =>
  (await body(review.admin.finish(`${review.path}/forms/${review.form}/tasks/approve`, { body: { dryRun } }))).result
    .approval;

/** Approve a study in a new project that `reader` may reconcile in, and return the path of its gold. */
export async function someGold(review: Review, reader: Caller): Promise<string> {
  const other = await Review.ready(review.daemon, 1, { target: 1 });
  await body(
    other.admin.post(`${other.path}/members`, { investigatorId: reader.id, roles: ['reviewer', 'reconciler'] }),
  );
  await body(reader.post(`${other.session()}/complete`, other.body({ randomised: false })));
  await approve(other);
  return `${taskPath(other)}/gold`;
}
