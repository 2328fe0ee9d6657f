// Places where the console lost typed text, said something untrue, or led nowhere.
import assert from 'node:assert/strict';
import { Review } from '../../http/support/review.js';
import { body, Screening } from '../../http/support/screening.js';
import { click, faults, sees, textbox } from '../browser.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

async function screened(count: number, agreement: object, name?: string) {
  const review = await Review.create(daemon, name);
  await review.addStudies(Array.from({ length: count }, (_, at) => ({ title: `Trial ${at}` })));
  const screening = await Screening.add(review, { agreement });
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  return { review, screening, ada, ben, study: review.studies[0]!, at: `/projects/${review.project}` };
}

story('a settled study offers no vote, and its history shows a Maybe', async () => {
  const { review, screening, ada, study, at } = await screened(1, { mode: 'single' });
  await body(screening.decide(ada, study, 'include', { unsure: true }));
  const bens = await open(await review.member('reviewer', 'reconciler'), `${at}/studies/${study}`);
  await sees(bens, '1 vote.');
  assert.equal(await bens.getByRole('link', { name: 'Vote', exact: true }).count(), 0);
  const page = await open(review.admin, `${at}/studies/${study}`);
  await page.getByText('History', { exact: true }).click();
  await sees(page, 'vote Maybe');
});

story('deciding a conflict asks before it drops an unsent message', async () => {
  const { review, screening, ada, ben, study, at } = await screened(1, { mode: 'dual' });
  await body(screening.decide(ada, study, 'include'));
  await body(screening.decide(ben, study, 'exclude'));
  const page = await open(review.admin, `${at}/adjudicate/${screening.stage}/${study}`);
  await textbox(page, 'Write to the team').fill('Is this the pilot?');
  await page.locator('.ballot-fields textarea').fill('A note');
  await page.getByRole('button', { name: /^Include/ }).click();
  await click(page, 'Keep editing');
  await page.locator('.ballot-fields:enabled').waitFor();
  assert.equal(await page.locator('.ballot-fields textarea').inputValue(), 'A note');
  assert.equal(await textbox(page, 'Write to the team').inputValue(), 'Is this the pilot?');
  assert.equal((await screening.read(review.admin, study)).outcome!.finalResult, 'Conflict');
});

story('screening says that it waits for the network', async () => {
  const { screening, ada, at } = await screened(12, { mode: 'single' });
  const page = await open(ada, `${at}/next/${screening.stage}`);
  await sees(page, /Trial \d/);
  await page.context().setOffline(true);
  const title = page.getByRole('heading', { name: /Trial \d/ });
  while (await title.isVisible()) {
    const shown = await title.innerText();
    await page.getByRole('button', { name: /^Include/ }).click();
    await page.getByRole('heading', { name: shown, exact: true }).waitFor({ state: 'detached' });
  }
  await sees(page, 'You are offline. This goes on');
  await page.context().setOffline(false);
  await title.waitFor();
  for (const fault of faults.splice(0)) assert.match(fault, /ERR_INTERNET_DISCONNECTED/);
});

story('a title with two spaces can be typed as it is shown', async () => {
  const { review, at } = await screened(1, { mode: 'single' }, 'Two  spaces');
  await body(review.admin.post(`${review.path}/enrolment`, { enrolled: false }));
  const page = await open(review.admin, `${at}/settings`);
  await page.getByLabel('Type the review’s title to confirm').fill('Two spaces');
  await click(page, 'Delete the project');
  await page.waitForURL(({ hash }) => !hash.includes(review.project));
});
