// An administrator's changes to a review's definitions, followed to their end.
import assert from 'node:assert/strict';
import type { Caller, Schemas } from './caller.js';
import type { Review } from './review.js';

export async function posted(caller: Caller, path: string, body?: unknown): Promise<any> {
  const { status, json, text } = await caller.finish(path, { body });
  assert.equal(status, 200, text);
  return json;
}

export const read = async (review: Review, path: string): Promise<any> =>
  (await review.admin.get(review.path + path)).json;

/** The newest operation, once none is running. */
export async function settled(review: Review): Promise<any> {
  for (;;) {
    const { items } = await read(review, '/operations');
    if (items.every((operation: any) => operation.status !== 'running')) return items[0];
  }
}

/** Returns the form's new `version`. */
export async function edit(review: Review, questions: Schemas['QuestionInput'][], form = review.form): Promise<number> {
  const { version } = await read(review, `/forms/${form}`);
  return (await posted(review.admin, `${review.path}/forms/${form}/draft`, { baseVersion: version, questions }))
    .version;
}

/** Unless the policy in `options` says otherwise, earlier work keeps counting and nobody is asked for additions. */
export async function republish(
  review: Review,
  questions: Schemas['QuestionInput'][],
  options: { policy?: object; [member: string]: unknown } = {},
  form = review.form,
): Promise<any> {
  const baseVersion = await edit(review, questions, form);
  const policy = { completed: 'keepCounted', askAdditions: false, ...options.policy };
  const request = { baseVersion, ...options, policy: review.daemon.released ? options.policy : policy };
  const receipt = await posted(review.admin, `${review.path}/forms/${form}/publications`, request);
  assert.equal((await settled(review)).status, 'succeeded');
  return receipt;
}

export const summary = async (review: Review, study = 0): Promise<any> =>
  (await read(review, `/studies/${review.studies[study]}`)).forms[0];

/** Earlier votes keep counting. */
export async function republishProfile(
  review: Review,
  profile: string,
  definition: Schemas['ProfileDefinitionInput'],
): Promise<void> {
  const path = `/profiles/${profile}`,
    { version } = await read(review, path);
  const { version: baseVersion } = await posted(review.admin, `${review.path}${path}/draft`, {
    baseVersion: version,
    definition,
  });
  await posted(review.admin, `${review.path}${path}/publications`, {
    baseVersion,
    policy: { completed: 'keepCounted' },
  });
  assert.equal((await settled(review)).status, 'succeeded');
}
