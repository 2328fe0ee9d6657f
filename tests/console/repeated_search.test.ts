// A search file that is imported a second time.
import assert from 'node:assert/strict';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { attach, audit, click, sees } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

story('a file that was imported before counts again only as another source’s search', async () => {
  const review = await Review.ready(daemon, 1);
  const page = await open(review.admin, `/projects/${review.project}/import`);
  async function importFile(name: string, answer?: RegExp) {
    await attach(page, name, 'title,doi\nIce for sprains,10.1/ice\n');
    await click(page, 'Check the file');
    await sees(page, 'Import 1 record');
    assert.equal(await page.getByRole('button', { name: 'Import 1 record' }).isDisabled(), answer !== undefined);
    if (answer) await page.getByLabel(answer).check();
    await audit(page, 'repeated-search');
    await click(page, 'Import 1 record');
    await sees(page, 'Change the source that PRISMA shows');
  }
  await importFile('search.csv');
  await importFile('search.csv');
  await sees(page, 'It has the same source, so the PRISMA flow counts its records once.');
  await importFile('copy.csv', /^The same search/);
  await importFile('other.csv', /^Another search/);
  const { items } = await body(review.admin.get(`${review.path}/operations`));
  const types = [];
  for (const { id, kind, dryRun } of items)
    if (kind === 'import' && !dryRun)
      types.push((await body(review.admin.get(`${review.path}/imports/${id}/source`))).sourceType);
  assert.deepEqual(types.slice(0, 4), ['database', 'update', 'database', 'database']);
});
