// The protocol's mark, its history, and the statement that nothing was amended.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { amendmentsOf, protocolOf } from '../http/support/protocol.js';
import { republishProfile } from '../http/support/publishing.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { audit, card, click, sees, textbox } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

const agreement = { mode: 'dual' } as const;
const dialog = (page: Page) => page.locator('dialog');

async function withCriteria() {
  const review = await Review.ready(daemon, 1);
  const screening = await Screening.add(review, { agreement, criteria: 'Adults\nRandomised trials' });
  const change = (criteria: string) => republishProfile(review, screening.profile, { agreement, criteria });
  const vote = async () => body(screening.decide(await review.member('reviewer'), review.studies[0]!, 'include'));
  return { review, change, vote, home: `/projects/${review.project}` };
}

story('the mark is offered before screening, and is then redated and withdrawn in the menu', async () => {
  const { review, change, vote, home } = await withCriteria();
  const page = await open(review.admin, `${home}/protocol?section=amendments`);
  await sees(card(page, 'Amendments'), 'The criteria of “Criteria” were stated.');
  await audit(page, 'protocol-mark-offered');
  await click(page, 'Mark as registered');
  await audit(page, 'protocol-mark-dialog');
  await click(dialog(page), 'Save');
  await sees(page, 'What differs from then is an amendment.');
  await vote();
  await change('Adults and children\nRandomised trials');
  await page.reload();
  await sees(card(page, 'Amendments'), 'Add a reason');
  await sees(card(page, 'Amendments'), 'marked the protocol as registered as of');
  await audit(page, 'protocol-marked');

  await click(page, 'More for the registration mark');
  await click(page, 'Change the date');
  await dialog(page).getByLabel('Registered as of').fill('2001-01-01T10:00');
  await click(dialog(page), 'Save');
  await sees(dialog(page), 'The project did not exist then.');
  await click(dialog(page), 'Cancel');
  await click(page, 'More for the registration mark');
  await click(page, 'Withdraw the mark');
  await sees(card(page, 'Amendments'), 'withdrew the mark.');
  await page.getByRole('button', { name: 'More for the registration mark' }).waitFor();
  assert.equal(await page.getByRole('button', { name: 'Mark as registered' }).count(), 0);
  assert.deepEqual(await amendmentsOf(review), []);
  await sees(await open(review.admin, `${home}/audit`), 'Withdrew the protocol’s mark of registration');
});

story('the history shows earlier criteria, and takes a confirmation or a reason', async () => {
  const { review, change, vote, home } = await withCriteria();
  await vote();
  await change('Children\nRandomised trials');
  await body(review.admin.post(`${review.path}/protocol`, { baseVersion: 0, statements: { noAmendments: true } }));
  const page = await open(review.admin, `${home}/protocol?section=amendments`);
  const entry = (text: string) => page.locator('.protocol-history > li', { hasText: text });
  await click(entry('were stated'), 'More for this change');
  await click(page, 'Show these criteria');
  await sees(dialog(page), 'Adults');
  await click(dialog(page), 'Close');
  await entry('were changed').locator('summary').click();
  await audit(page, 'protocol-unconfirmed');
  await click(page, 'Confirm that none is');
  await sees(page, 'confirmed that there is no further amendment.');
  assert.ok(!(await protocolOf(review)).needsConfirmation);

  await click(entry('were changed'), 'More for this change');
  await click(page, 'Report as an amendment');
  await textbox(page, 'Reason').fill('Too few trials');
  await click(dialog(page), 'Save');
  await sees(page, 'The manuscript lists these amendments instead.');
  assert.deepEqual(await amendmentsOf(review), ['The criteria of “Criteria” were changed.']);
});
