// What the console says about Maybes when it creates or edits criteria.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { posted, read } from '../http/support/publishing.js';
import { Review } from '../http/support/review.js';
import { Screening } from '../http/support/screening.js';
import { click, textbox } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

const SINGLE = { agreement: { mode: 'single' } } as const;

/** The body of the POST that the button sends to a path with this ending. */
async function sentBy(page: Page, button: string, ending: string) {
  const response = page.waitForResponse((each) => each.request().method() === 'POST' && each.url().endsWith(ending));
  await click(page, button);
  return (await response).request().postDataJSON();
}

story('a later screening states its Maybe rule, for which a daemon of 0.9.0 has no default', async () => {
  const review = await Review.create(daemon);
  const page = await open(review.admin, `/projects/${review.project}/stages`);
  const { stages } = await sentBy(page, 'Add screening and extraction', '/setup');
  assert.equal(stages[0].profile.agreement.unsureIsConflict, undefined);
  assert.equal(stages[1].profile.agreement.unsureIsConflict, true);

  const next = await open(review.admin, `/projects/${review.project}/new-stage`);
  await textbox(next, 'Name of the stage').fill('A third look');
  const { profile } = await sentBy(next, 'Add the stage', '/stages');
  assert.equal(profile.agreement.unsureIsConflict, true);
});

story('only a tick confirms that Maybes include, which lets their stage follow another screening', async () => {
  const review = await Review.create(daemon);
  const stages = `${review.path}/stages`;
  const { id } = await posted(review.admin, stages, { name: 'Full text', profile: { ...SINGLE, criteria: 'Adults' } });
  const sent: unknown[] = [];
  async function save(edit: (page: Page) => Promise<void>) {
    const page = await open(review.admin, `/projects/${review.project}/protocol`);
    await click(page, 'Edit the criteria');
    await edit(page);
    const published = page.waitForResponse((each) => each.url().endsWith('/publications'));
    sent.push((await sentBy(page, 'Save', '/draft')).definition.agreement.unsureIsConflict);
    await published;
  }
  await save(async () => {});
  await save((page) => page.getByLabel('Eligibility criteria').fill('Adults only'));
  await save((page) => page.getByLabel('Confirm that Maybes alone include').check());
  assert.deepEqual(sent, [undefined, undefined, false]);
  const later = await open(review.admin, `/projects/${review.project}/protocol`);
  await click(later, 'Edit the criteria');
  assert.ok(await later.getByLabel('Confirm that Maybes alone include').isChecked());
  // Otherwise the editor would take the stored criteria for edited.
  assert.equal((await read(review, '/profiles')).items[0].definition.agreement.unsureIsConflict, undefined);

  const { profile: requiresInclude } = await Screening.add(review, SINGLE);
  await posted(review.admin, `${stages}/${id}/settings`, { baseVersion: 1, requiresInclude });
  assert.equal((await read(review, `/stages/${id}`)).requiresInclude, requiresInclude);
});
