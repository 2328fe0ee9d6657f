// Forms from a template, in a project that has the default form.
import assert from 'node:assert/strict';
import { OUTCOMES } from '../templates.js';
import { Review } from '../../http/support/review.js';
import { click, sees, visit } from '../browser.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

story('the Outcomes template shares no answers with the default form', async () => {
  const { admin } = await Review.create(daemon),
    page = await open(admin, '/new');
  await page.getByLabel('Title of the review').fill('Sleep');
  await page.getByLabel('Your name').fill('Ada');
  await click(page, 'Create project');
  await sees(page, 'Import your search results');
  await visit(page, 'Extraction forms');
  await click(page, 'New form');
  await page.getByLabel('Name of the form').fill('Results');
  await page.getByLabel('Reviewers for each study').waitFor();
  await page.getByLabel(OUTCOMES.description).check();
  await click(page, 'Create the form');
  await click(page, 'Review and publish');
  await sees(page, 'Reviewers will be asked');
  assert.doesNotMatch(await page.getByRole('dialog').innerText(), /also in/);
});
