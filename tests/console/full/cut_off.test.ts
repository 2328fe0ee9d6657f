// Actions that a reload cuts off, and editors that another tab overtakes.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { Caller } from '../../http/support/caller.js';
import { Extraction } from '../../http/support/extraction.js';
import { find, paper, read } from '../../http/support/merging.js';
import { Review } from '../../http/support/review.js';
import { body, Screening } from '../../http/support/screening.js';
import { click, closeTab, failRequests, reloadDuring, sees, textbox } from '../browser.js';
import { daemon, open, setUpStories, story } from '../stories.js';
import { giveReason } from '../reasons.js';

setUpStories();

const manage = (review: Review, path: string) => open(review.admin, `/projects/${review.project}/${path}`);

async function screened() {
  const review = await Review.ready(daemon, 1),
    exclusionReasons = [{ id: 'design', label: 'Wrong design' }];
  return { review, screening: await Screening.add(review, { agreement: { mode: 'dual' }, exclusionReasons }) };
}

async function secondTab(page: Page, { admin }: Review): Promise<Page> {
  const tab = await page.context().newPage();
  await page.getByRole('navigation').waitFor();
  await tab.goto(`${page.url()}?token=${admin.token}`);
  return tab;
}

for (const [route, button, next] of [
  ['extract', 'Complete', 'Nothing to review'],
  ['reconcile', 'Finalise', 'No extractions are waiting'],
] as const)
  story(`${button} stays listed after a reload before its draft was sent`, async () => {
    const { review, pair } = await Extraction.done(daemon, 1);
    const page = await open(
      route === 'extract' ? pair[0] : review.admin,
      `/projects/${review.project}/${route}/${review.stage}/${review.studies[0]}`,
    );
    await textbox(page, 'Participants').waitFor();
    await failRequests(page, '/v1/');
    await textbox(page, 'Participants').fill('44');
    await click(page, button);
    if (button === 'Finalise') await giveReason(page);
    await page.reload();
    await sees(page, `Choose ${button} again`);
    assert.equal(await textbox(page, 'Participants').inputValue(), '44');
    await click(page, button);
    if (button === 'Finalise') await giveReason(page);
    await sees(page, next);
    assert.equal(await page.getByText('not finished').count(), 0);
  });

story('criteria keep their text and a reason that another tab has published', async () => {
  const { review, screening } = await screened(),
    page = await manage(review, 'protocol'),
    other = await secondTab(page, review);
  async function publish(tab: Page, version: number) {
    await click(tab, 'Save');
    await click(tab, 'Edit the criteria');
    await sees(tab, new RegExp(`^Version ${version}`));
  }
  await click(other, 'Edit the criteria');
  await click(page, 'Edit the criteria');
  await page.getByLabel('Eligibility criteria').fill('Adults only');
  await sees(page, 'not published yet');
  await textbox(other, 'Exclusion reason 1').fill('Not randomised');
  await publish(other, 2);
  const reconnect = await failRequests(page, '/v1/');
  await click(page, 'Save');
  await sees(page, 'Check your connection');
  await reconnect();
  await click(page, 'Save');
  await sees(page, 'your text is kept');
  await page.reload();
  await publish(page, 3);
  const { definition } = await read(review, `profiles/${screening.profile}`);
  assert.deepEqual([definition.criteria, definition.exclusionReasons[0].label], ['Adults only', 'Not randomised']);
});

story('the builder keeps the questions of a closed tab when another tab saves', async () => {
  const review = await Review.ready(daemon, 1),
    page = await manage(review, `forms/${review.form}`),
    other = await secondTab(page, review);
  await sees(page, 'Add a question');
  for (const [tab, label] of [
    [other, 'Country'],
    [page, 'Funder'],
  ] as const) {
    await click(tab, 'Add a question');
    await tab.keyboard.type(label);
  }
  await closeTab(other);
  await click(page, 'Save the draft');
  await sees(page, 'Draft saved, not published');
  await page.reload();
  await sees(page, 'Somebody else has changed this form');
  await sees(page, 'Country');
});

story('a new stage arrives with its criteria, and a stale tab does not rename it', async () => {
  const review = await Review.create(daemon),
    page = await manage(review, 'new-stage');
  await page.getByLabel('Name of the stage').fill('Second look');
  await reloadDuring(page, 'Add the stage', /\/v1\/projects/);
  const [stage] = (await read(review, 'stages')).items;
  assert.equal((await read(review, `profiles/${stage.profileId}`)).publishedVersion, 1);
  const stale = await manage(review, `stages/${stage.id}`);
  await click(stale, 'More settings');
  await stale.getByLabel('Name of the stage').fill('Mine');
  await body(review.admin.post(`${review.path}/stages/${stage.id}/name`, { name: 'Theirs' }));
  await click(stale, 'Save');
  await sees(stale, 'The name could not be saved');
  await sees(stale, 'changed after you opened it');
  assert.equal((await read(review, `stages/${stage.id}`)).name, 'Theirs');
});

story('a change of team size that was cut off is whole', async () => {
  const { review, screening } = await screened(),
    page = await manage(review, `stages/${screening.stage}`);
  await page.getByLabel('One person').check();
  await reloadDuring(page, 'Save', /\/team-size$/);
  await sees(page, 'Save the stage: not finished');
  await page.getByRole('radio', { name: 'One person', checked: true }).waitFor();
});

story('undoing a link says that earlier links are still to be restored', async () => {
  const review = await Review.create(daemon);
  await review.addStudies([paper(1), { ...paper(1), year: 2019 }, paper(2), paper(3)]);
  await find(review);
  for (const at of [0, 1])
    await body(
      review.admin.post(`${review.path}/studies/${review.studies[at + 2]}/link`, { mainReportId: review.studies[at] }),
    );
  const page = await manage(review, 'duplicates');
  await click(page, 'Another report of the same study');
  await click(page, 'Record A');
  await reloadDuring(page, 'Undo', /\/unlink$/);
  await sees(page, 'Undo a link: not finished. This study had 2 reports');
});

story('a project whose response was lost leads to the list of projects', async () => {
  const page = await open(new Caller(daemon, 'evidenced:create-project'), '/new');
  await page.getByLabel('Title of the review').fill('Zinc');
  await page.getByLabel('Your name').fill('Ada');
  await reloadDuring(page, 'Create project', /\/v1\/projects$/);
  await click(page, 'Open its page');
  await page.getByRole('link', { name: 'Zinc', exact: true }).waitFor();
});

story('a vote with a stale base is not offered for sending again', async () => {
  const made = await Extraction.done(daemon, 1),
    {
      review,
      abstracts,
      pair: [ada],
    } = made;
  const page = await open(ada, `/projects/${review.project}/screen/${abstracts.stage}/${review.studies[0]}`);
  await sees(page, 'A new vote replaces it');
  await failRequests(page, '/decision');
  await click(page, 'Exclude E');
  await sees(page, '1 vote is waiting');
  await made.vote(0, 'exclude');
  await page.reload();
  await sees(page, 'Open it to vote again');
  assert.equal(await page.getByText('Send again').count(), 0);
});
