// Trials that one person extracts and another checks.
import type { Caller, Schemas } from './caller.js';
import { start } from './gold.js';
import { operate } from './merging.js';
import type { Review } from './review.js';
import { body } from './screening.js';

type Resolution = Schemas['ResolutionInput'];

export const askForChecks = (review: Review, more: object = {}) =>
  operate(review, 'team-size', { stages: [review.stage], reviewers: 1, consensus: false, checking: true, ...more });

export const openItems = ({ itemsToCheck = [] }: Schemas['ComparisonView']) =>
  itemsToCheck.filter(({ checkedBy }) => !checkedBy);

export const namesOf = (items: { question?: string; outcome?: string }[]) =>
  items.map(({ question, outcome }) => outcome ?? question).sort();

/** Saves the corrections as a draft. Returns the request that confirms every open item after them. */
export async function checkAll(
  person: Caller,
  path: string,
  correct = (_: Schemas['ComparisonView']): Resolution | undefined => undefined,
) {
  const { view, bases } = await start(person, path);
  const resolution = correct(view) ?? view.saved ?? { answers: [] };
  const { generation, baseVersion } = bases;
  const draft = { generation, baseVersion, draftEtag: bases.draftEtag, resolution };
  const { draftEtag } = await body(person.ask('PUT', `${path}/task/draft`, { body: draft }));
  const open = openItems(await body(person.get(`${path}/task`)));
  return {
    open: namesOf(open),
    request: { ...bases, draftEtag, resolution, checked: open.map(({ digest }) => digest) },
  };
}

/** Confirms every open item and finalises. Returns the items' names. */
export async function check(...[person, path, correct]: Parameters<typeof checkAll>) {
  const { open, request } = await checkAll(person, path, correct);
  await body(person.post(`${path}/task/complete`, request));
  return open;
}
