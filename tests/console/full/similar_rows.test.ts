import { Review } from '../../http/support/review.js';
import { Screening } from '../../http/support/screening.js';
import { attach, audit, click, sees } from '../browser.js';
import { daemon, open, story } from '../stories.js';

story('a row that resembles a study is moved in once the lead says that it is another', async () => {
  const review = await Review.create(daemon), ada = await review.member('reviewer');
  await review.addStudies([{ title: 'Walking after hip surgery', authors: 'Lund, A', year: 2020 }]);
  const { stage } = await Screening.add(review, { agreement: { mode: 'single' } }, { source: 'external' });
  const page = await open(review.admin, `/projects/${review.project}/move-in/${stage}`);
  await page.getByLabel('The work was done in').selectOption('A spreadsheet');
  await attach(page, 'votes.csv', 'Study ID,Title,Decision\nLund 2020,Sleep and shift work,yes\n');
  await page.getByLabel('Whose work is it?').selectOption(ada.id);
  await click(page, 'Check the file');
  await sees(page, 'A study fits this row only in part');
  await audit(page, 'similar-rows');
  await page.getByLabel('Add similar rows').check();
  await click(page, 'Check the file');
  await click(page, 'Import 1 record and continue');
  await sees(page, 'Load the work on 1 study');
});
