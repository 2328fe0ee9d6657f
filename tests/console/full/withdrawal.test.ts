import assert from 'node:assert/strict';
import { Review } from '../../http/support/review.js';
import { body, Screening } from '../../http/support/screening.js';
import { audit, click, clickMore, sees } from '../browser.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

story('the checks lead to a second account, whose work the lead withdraws', async () => {
  const review = await Review.ready(daemon, 3),
    stage = await Screening.add(review, { agreement: { mode: 'dual' } });
  for (const name of ['Ada Röß', 'ada ross']) {
    const person = await review.member('reviewer');
    await body(person.ask('PUT', '/v1/me', { body: { name } }));
    for (const study of review.studies) await body(stage.decide(person, study, 'exclude'));
  }
  const page = await open(review.admin, `/projects/${review.project}/checks`);
  await click(page, 'Open the team');
  await sees(page, 'More than one member is named');
  await audit(page, 'team-namesakes');
  await clickMore(page.getByRole('listitem').filter({ hasText: /ada ross/ }), 'Withdraw work');
  await sees(page, '3 votes will be withdrawn.');
  await audit(page, 'withdraw-work');
  await page.getByLabel('Reason').fill('Second account');
  await click(page, 'Remove and withdraw');
  await sees(page, 'on 3 studies is withdrawn');
  await sees(page, 'Former member');
  await page.getByText('More than one member is named').waitFor({ state: 'detached' });
  assert.equal((await stage.read(review.admin, review.studies[0]!)).outcome!.finalResult, 'Pending');
});
