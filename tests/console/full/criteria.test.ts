// The criteria of both screening stages are edited once.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { body } from '../../http/support/screening.js';
import { audit, card, click, MARKUP, question, reloadDuring, sees, textbox, visit } from '../browser.js';
import { startedReview } from '../new_review.js';
import { setUpStories, story } from '../stories.js';

setUpStories();

const HALF = 'A change is published for “Title and abstract”, but not yet for “Full text”';
const editor = (page: Page, name: string) => card(page, name).filter({ has: page.locator('> form') });
const text = (page: Page, name = 'Screening criteria') => editor(page, name).getByLabel('Eligibility criteria');

async function editing() {
  const started = await startedReview((page) => page.getByLabel('Eligibility criteria').fill('Adults')),
    { review, lead, abstracts, fullTexts } = started;
  await visit(lead, 'Protocol');
  await click(lead, 'Edit the criteria');
  const profiles = () =>
    Promise.all(
      [abstracts, fullTexts].map(({ profileId }) => body(review.admin.get(`${review.path}/profiles/${profileId}`))),
    );
  const published = async () =>
    (await profiles()).map(({ publishedVersion, definition }) => `${publishedVersion} ${definition.criteria}`);
  return { ...started, profiles, published };
}

async function publish(page: Page) {
  await click(page.getByRole('dialog'), 'Publish');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

story('one edit changes both stages despite a late vote, and an open screening page says so', async () => {
  const { review, lead, ben, abstracts, fullTexts, include, show, profiles, published } = await editing(),
    chen = review.studies[2]!;
  await include(abstracts, chen);
  await review.addStudies([{ title: 'A fourth trial' }]);
  const desks = [await show(ben, 'next', abstracts.id), await show(ben, 'screen', abstracts.id, chen)];
  for (const desk of desks) {
    await sees(desk, 'Adults');
    await desk.clock.install();
    await desk.reload();
    await sees(desk, 'Adults');
  }
  await text(lead).fill(`Children ${MARKUP} `);
  await textbox(lead, 'Exclusion reason 5').press('Enter');
  await lead.keyboard.type('Too short\n');
  await audit(lead, 'criteria-shared');
  await click(lead, 'Save');
  await question(lead, 'Full text').getByLabel('They no longer count').check();
  await audit(lead, 'criteria-dialog');
  await include(fullTexts, chen);
  await publish(lead);
  assert.deepEqual(await published(), [`2 Children ${MARKUP}`, `2 Children ${MARKUP}`]);
  assert.deepEqual(
    (await profiles()).map(({ definition, policies }) => [
      definition.exclusionReasons.at(-1).label,
      Boolean(definition.reasonRequired),
      policies[0].completed,
    ]),
    [
      ['Too short', false, 'keepCounted'],
      ['Too short', true, 'needsUpdating'],
    ],
  );
  await sees(card(lead, 'Eligibility'), 'Too short.');
  for (const desk of desks) {
    await desk.clock.fastForward(30_000);
    await sees(desk.getByRole('alert'), `New: Children ${MARKUP}Removed: AdultsThe exclusion reasons differ`);
    if (desk === desks[0]) await audit(desk, 'criteria-changed');
    await click(desk, 'I have read this');
    await desk.getByText('The criteria have changed').waitFor({ state: 'detached' });
  }
});

story('the lead separates the stages, and joins them again', async () => {
  const { lead, published } = await editing();
  await click(lead, 'Edit each stage separately');
  await text(lead, 'Full text').fill('Adults, for a year');
  await lead.reload();
  await click(editor(lead, 'Full text'), 'Save');
  await publish(lead);
  assert.deepEqual(await published(), ['1 Adults', '2 Adults, for a year']);
  await click(lead, 'Edit the criteria');
  await click(editor(lead, 'Title and abstract'), 'Use them here');
  await click(editor(lead, 'Title and abstract'), 'Save');
  await publish(lead);
  await click(lead, 'Edit the criteria');
  assert.equal(await text(lead).inputValue(), 'Adults, for a year');
});

story('a change that is cut off half-way is announced, and another administrator finishes it', async () => {
  const { review, lead, show, published } = await editing();
  await text(lead).fill('Children');
  await click(lead, 'Save');
  await reloadDuring(lead, 'Publish', /publications$/);
  await sees(lead, HALF);
  await audit(lead, 'criteria-half');
  assert.deepEqual(await published(), ['2 Children', '1 Adults']);
  const other = await show(await review.member('admin'), 'protocol');
  await click(other, 'Finish the change');
  await publish(other);
  assert.deepEqual(await published(), ['2 Children', '2 Children']);
  await lead.reload();
  await sees(card(lead, 'Eligibility'), 'Children');
  assert.equal(await lead.getByText(/not published yet|not yet for/).count(), 0);
});

story('a refusal for the second stage is announced, and the lead can leave it so', async () => {
  const { review, lead, fullTexts, published } = await editing();
  await text(lead).fill('Children');
  await click(lead, 'Save');
  await lead.getByRole('dialog').waitFor();
  await review.admin.finish(`${review.path}/profiles/${fullTexts.profileId}/previews`, {});
  await publish(lead);
  await sees(lead, HALF);
  await click(lead, 'Keep them different');
  await click(lead, 'Edit the criteria');
  await sees(editor(lead, 'Full text'), '“Title and abstract” has other criteria');
  assert.deepEqual([await published(), await lead.getByText(HALF).count()], [['2 Children', '1 Adults'], 0]);
});

story('a completed stage does not hold up a change to the next', async () => {
  const { review, lead, abstracts, include, published } = await editing();
  await include(abstracts, review.studies[2]!);
  const stage = `${review.path}/stages/${abstracts.id}`;
  await body(review.admin.finish(`${stage}/complete`, { body: {} }));
  await lead.reload();
  await click(lead, 'Edit the criteria');
  await sees(editor(lead, 'Title and abstract'), 'Screening is completed here');
  await text(lead, 'Full text').fill('Children');
  await click(editor(lead, 'Full text'), 'Save');
  await publish(lead);
  assert.deepEqual(await published(), ['1 Adults', '2 Children']);
});
