// The two downloads of a whole review.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { Review } from '../../http/support/review.js';
import { body } from '../../http/support/screening.js';
import { click, sees } from '../browser.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

story('the files for the paper leave out a form whose stage was deleted', async () => {
  const review = await Review.create(daemon),
    { admin, path } = review;
  const unused = await review.addForm(),
    used = await review.addForm();
  const deletion = await body(
    admin.ask('DELETE', `${path}/stages/${unused.stage}`, { headers: { Prefer: 'wait=30' } }),
  );
  assert.equal(deletion.status, 'succeeded');
  const page = await open(admin, `/projects/${review.project}/exports`);
  const [file] = await Promise.all([page.waitForEvent('download'), click(page, 'Download everything')]);
  const folders = Object.keys(unzipSync(readFileSync(await file.path()))).flatMap(
    (entry) => /^\d+ [^/]+/.exec(entry) ?? [],
  );
  const { name } = await body(admin.get(`${path}/forms/${used.form}`));
  assert.deepEqual([...new Set(folders)], [`1 ${name}`]);
});

story('a complete copy says why it is retrying', async () => {
  const { admin, project } = await Review.create(daemon),
    page = await open(admin, `/projects/${project}/settings`);
  const json = {
    status: 503,
    outcome: 'StoreUnavailable',
    type: 'about:blank',
    title: 'The store is unavailable',
    detail: 'The disk is full.',
    retryable: true,
  };
  let isFull = true;
  await page.route(/\/dump\?/, (route) =>
    isFull
      ? route.fulfill({ status: 503, contentType: 'application/problem+json', headers: { 'Retry-After': '1' }, json })
      : route.continue(),
  );
  await click(page, 'Archive');
  await click(page, 'Download a complete copy');
  await sees(page, 'The disk is full. Trying again…');
  const saved = page.waitForEvent('download');
  isFull = false;
  assert.match(readFileSync(await (await saved).path(), 'latin1'), /^EVDDUMP\n/);
  await page.getByText(/Trying again|Downloading/).waitFor({ state: 'detached' });
});
