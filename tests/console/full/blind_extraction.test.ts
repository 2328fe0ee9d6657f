// A reviewer who also reconciles is asked before she sees answers for a study that she has yet to extract.
import assert from 'node:assert/strict';
import { Extraction } from '../../http/support/extraction.js';
import { approve, start } from '../../http/support/gold.js';
import { Review } from '../../http/support/review.js';
import { body } from '../../http/support/screening.js';
import { audit, click, download, sees } from '../browser.js';
import { unfoldExports } from '../exports.js';
import { daemon, open, story } from '../stories.js';

story('a partner is asked before each download of reviewers’ answers, until she has extracted', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 2 }, [{ id: 'n', label: 'Participants', kind: 'integer' }]);
  await review.addStudies([{ title: 'A trial' }]);
  const lead = await review.member('admin', 'reviewer'),
    partner = await review.member('reviewer', 'reconciler');
  await body(lead.post(`${review.session()}/complete`, review.body({ n: 987654 })));
  const page = await open(partner, `/projects/${review.project}/exports`),
    dialog = page.getByRole('alertdialog');
  const row = (title: string) => page.locator('li', { has: page.getByText(title, { exact: true }) });
  const press = (title: string, name: string) => row(title).getByRole('button', { name, exact: true }).click();
  let requests = 0;
  page.on('request', (request) => {
    if (request.url().includes('/exports/')) requests++;
  });
  await unfoldExports(page);
  for (const [title, name] of [
    ['Reviewers’ answers', 'XLSX'],
    ['Quotes', 'Reviewers’'],
    ['The whole review', 'ZIP'],
    ['The whole review', 'ZIP with PDFs'],
  ] as const) {
    await press(title, name);
    await sees(dialog, 'that you have yet to extract');
    await click(dialog, 'Cancel');
    await dialog.waitFor({ state: 'detached' });
  }
  assert.equal(requests, 0);
  await press('Reviewers’ answers', 'CSV');
  assert.match(await download(page, dialog, 'Download anyway'), /987654/);

  await body(partner.post(`${review.session()}/complete`, review.body({ n: 5 })));
  await Promise.all([page.waitForEvent('download'), press('Reviewers’ answers', 'CSV')]);
});

story('a reconciler who was asked for a third extraction sees no answer until she chooses to', async () => {
  const made = await Extraction.done(daemon, 1),
    { review } = made,
    {
      admin,
      stage,
      studies: [study],
    } = review;
  const third = await review.member('reviewer', 'reconciler');
  await approve(review);
  await made.query(0);
  const { generation } = (await start(admin, made.task(0))).bases;
  await body(admin.post(`${made.task(0)}/task/request-review`, { generation, reviewerId: third.id }));
  await body(admin.post(`${made.task(0)}/task/release`, { generation }));
  for (const [at, route] of [
    `studies/${study}`,
    'queries',
    `queries/${stage}/${study}`,
    `reconcile/${stage}/${study}`,
  ].entries()) {
    const page = await open(third, `/projects/${review.project}/${route}`);
    await sees(page, 'You have yet to extract this study.');
    if (at === 0) await audit(page, 'blind-extraction');
    assert.equal(await page.getByText(/Participants|Design/).count(), 0, route);
    await click(page, 'Show them anyway');
    await sees(page, /Participants|Design/);
  }
});
