// Reports of one trial, reminders, and the addresses of folded pages.
import { Chain } from '../http/support/chain.js';
import { body } from '../http/support/screening.js';
import { audit, click, sees } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

story('a lead links reports before extraction, reminds a colleague, and is offered an update', async () => {
  const chain = await Chain.ready(daemon, 1),
    { review, ada } = chain;
  await review.addStudies(['The protocol', 'The trial'].map((title) => ({ title, abstract: 'NCT01234567' })));
  const [, protocol, trial] = review.studies as [string, string, string];
  for (const study of [protocol, trial]) await chain.include(study);
  const adas = await open(ada, `/projects/${review.project}/extract/${review.stage}/${trial}`);
  await sees(adas, 'This trial, NCT01234567, is also named by');
  await audit(adas, 'link-offer');

  const page = await open(review.admin, `/projects/${review.project}/overview`);
  await sees(page, '1 trial with several reports to link');
  await page
    .getByRole('button', { name: /^Remind / })
    .first()
    .click();
  await sees(page, 'is reminded');
  await audit(page, 'overview-links');
  await click(page, 'Link the reports');
  await sees(page, 'NCT01234567');
  await audit(page, 'duplicates-reports');
  await click(page, 'Use as main report');
  await sees(page, 'Nothing to suggest');

  const go = (path: string) => page.goto(`${daemon.api}/app/#/projects/${review.project}/${path}`);
  await go('included');
  await page.waitForURL(/studies\?stage=.*&outcome=Included$/);

  await body(review.admin.post(`${review.path}/versions`, { name: 'Submitted' }));
  await go('import');
  await sees(page, '“Submitted” was saved on');
  await audit(page, 'import-update');
  await click(page, 'Start an update');
  await sees(page, 'An update of “Submitted” is under way');
});
