// Natural mistakes in a new review, and the ways out.
import assert from 'node:assert/strict';
import { body } from '../../http/support/screening.js';
import { audit, click, funnelStep, sees, textbox, visit } from '../browser.js';
import { judgeAll, startedReview } from '../new_review.js';
import { setUpStories, story } from '../stories.js';
import { nameArms } from '../tables.js';

setUpStories();

story('a conflict that nobody may settle is announced, and two people become a pair', async () => {
  const { review, lead, ben, cleo, abstracts, fullTexts, show } = await startedReview((page) =>
    page.getByLabel('I will screen and extract too').check(),
  );
  for (const [person, decision] of [
    [review.admin, 'include'],
    [ben, 'exclude'],
  ] as const)
    await body(
      person.post(`${review.path}/stages/${abstracts.id}/studies/${review.studies[2]}/decision`, {
        profileVersion: 1,
        decision,
      }),
    );
  await lead.reload();
  await sees(lead, '1 conflict to resolve, and no member can do that. Invite or appoint a Resolver');

  await body(
    review.admin.post(`${review.path}/members`, { investigatorId: cleo.id, roles: ['observer'], base: { version: 1 } }),
  );
  await lead.reload();
  await sees(lead, 'expects a third person');
  await audit(lead, 'no-third-person');
  await click(lead, 'Work as a pair');
  await lead.getByText('expects a third person').waitFor({ state: 'detached' });
  await sees(lead, '1 conflict to resolve');
  await sees(funnelStep(lead, 'Full text'), '2 of 2');
  assert.equal(
    (await body(ben.get(`${review.path}/profiles/${fullTexts.profileId}`))).definition.agreement.consensus,
    true,
  );
  assert.equal((await body(ben.get(`${review.path}/forms/${review.form}`))).consensus, true);
  await sees(await show(ben, 'conflicts'), 'Your choice counts as your consensus');
});

story('Complete asks about an empty table, but not about one that says NR', async () => {
  const { review, ben, show } = await startedReview((page) =>
    textbox(page, 'Outcome').pressSequentially('Death\nStroke\nBleeding'),
  );
  const page = await show(ben, 'extract', review.stage, review.studies[0]!);
  await page.getByLabel('Parallel groups').check();
  await nameArms(page, 'Drug', 'Placebo');
  for (const name of ['Death', 'Stroke', 'Bleeding']) {
    await page.getByRole('checkbox', { name }).check();
    await judgeAll(page, name, 'Low');
  }
  await textbox(page, 'Events').nth(0).fill('0');
  await textbox(page, 'Events').nth(2).fill('NR');
  await page.getByRole('button', { name: 'Complete' }).click();
  await sees(page, 'You entered no numbers for “Bleeding”.');
  await click(page, 'Cancel');
  await click(page, 'Complete');
  await sees(page, 'The trial of Baker');
});

story('a mistyped unit is replaced by listing the outcome again', async () => {
  const { review, lead } = await startedReview((page) =>
    textbox(page, 'Outcome')
      .fill('Pain')
      .then(() => textbox(page, 'Unit or scale').fill('nm')),
  );
  await visit(lead, 'Protocol');
  await click(lead, 'Edit the outcomes');
  await click(lead, 'Remove');
  await click(lead, 'Add an outcome');
  await textbox(lead, 'Outcome').fill('Pain');
  await textbox(lead, 'Unit or scale').fill('mm');
  await click(lead, 'Save');
  await sees(lead, 'Edit the outcomes');
  const form = `${review.path}/forms/${review.form}`,
    { publishedVersionId } = await body(review.admin.get(form));
  assert.match(JSON.stringify(await body(review.admin.get(`${form}/versions/${publishedVersionId}`))), /"unit":"mm"/);
});

story('a review without a meta-analysis has no step for one', async () => {
  const { lead } = await startedReview((page) => page.getByLabel('No meta-analysis').check());
  await lead.locator('.todo[aria-busy=false]').waitFor();
  assert.doesNotMatch(await lead.locator('main').innerText(), /analys|Main result/i);
});
