// What a lead sees when a colleague's open studies are freed.
import assert from 'node:assert/strict';
import { External } from '../http/support/adoption.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { attach, audit, click, sees } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

story('moving in names the study that is open and who has it, and releases it', async () => {
  const review = await Review.ready(daemon, 2);
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  const { stage } = await External.ofForm(review);
  await body(ben.post(`${review.path}/stages/${review.stage}/studies/${review.studies[1]}/claim`, {}));
  const page = await open(review.admin, `/projects/${review.project}/move-in/${stage}`);
  await attach(page, 'chart.csv', 'title,dose\nStudy 0,1\nStudy 1,2\n');
  await page.getByLabel('Whose work is it?').selectOption(ada.id);
  await click(page, 'Check the file');
  const list = page.getByRole('list', { name: 'Studies in use' });
  await list.getByText(/^Study 1: Unnamed member \d has it open/).waitFor();
  await audit(page, 'studies-in-use');
  await list.getByRole('button', { name: /^Release from/ }).click();
  await page
    .getByRole('alertdialog')
    .getByRole('button', { name: /^Release/ })
    .click();
  await sees(page, 'It is free now');
  await click(page, 'Check the file');
  await sees(page, 'Load the work on 2 studies');
});

story('a removal that ends later does not lead back to the team', async () => {
  const review = await Review.ready(daemon, 1);
  const ada = await review.member('reviewer');
  const page = await open(review.admin, `/projects/${review.project}/team?leaving=${ada.id}`);
  await sees(page, 'Remove and pass on the rest');
  const held = new Promise<() => Promise<void>>(
    (resolve) => void page.route('**/operations/*', (route) => resolve(() => route.continue()), { times: 1 }),
  );
  await click(page, 'Remove and pass on the rest');
  const resume = await held;
  await page.evaluate(() => void (location.hash = location.hash.replace(/team.*/, 'stages')));
  await sees(page, 'Add a stage');
  const ended = page.waitForResponse(
    async (response) => /\/operations\/[\w-]+/.test(response.url()) && (await response.json()).status === 'succeeded',
  );
  await resume();
  await ended;
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  assert.match(page.url(), /\/stages\/[\w-]+$/);
});
