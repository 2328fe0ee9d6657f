import { Review } from '../../http/support/review.js';
import { Screening } from '../../http/support/screening.js';
import { attach, click, sees } from '../browser.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

story('the lead picks a study whose year differs by one, and leaves out a row without a study', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addStudies([{ title: 'Walking after hip surgery', authors: 'Lund, A', year: 2020 }]);
  const { stage } = await Screening.add(review, { agreement: { mode: 'single' } }, { source: 'external' });
  const page = await open(review.admin, `/projects/${review.project}/move-in/${stage}`);
  await page.getByLabel('The work was done in').selectOption('A spreadsheet');
  await attach(page, 'votes.csv', 'Study ID,Decision\nLund 2019,yes\nMoe 2001,no\n');
  await page.getByLabel('Whose work is it?').selectOption(ada.id);
  await click(page, 'Check the file');
  await page.getByRole('group', { name: 'Row 2: Lund 2019' }).getByLabel('Walking').check();
  await page.getByRole('group', { name: 'Row 3: Moe 2001' }).getByLabel('Leave this row out').check();
  await click(page, 'Check again with these choices');
  await sees(page, 'Load the work on 1 study');
});
