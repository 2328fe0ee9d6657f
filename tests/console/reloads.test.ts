// A reload in the middle of what the user sees as one action.
import assert from 'node:assert/strict';
import { Caller } from '../http/support/caller.js';
import { importCsv } from '../http/support/flow.js';
import { read } from '../http/support/merging.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { paperIn } from '../http/support/unsearched.js';
import { until } from '../http/locks/cluster.js';
import { attach, audit, click, reloadDuring, sees, visit } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

story('a new project has all its stages and its reviewer', async () => {
  const ada = new Caller(daemon, 'evidenced:create-project'),
    page = await open(ada, '/new');
  await page.getByLabel('Title of the review').fill('Zinc');
  await page.getByLabel('Your name').fill('Ada');
  await reloadDuring(page, 'Create project', /\/v1\/projects$/);
  const [project, ...others] = (await body(ada.get('/v1/projects'))).items;
  assert.deepEqual([project.roles, others], [['admin', 'reviewer'], []]);
  assert.equal((await body(ada.get(`/v1/projects/${project.id}/stages`))).items.length, 3);
});

story('the file that arrived is deduplicated, and the other is named', async () => {
  const review = await Review.create(daemon),
    files = { 'embase.csv': paperIn('Gait Res'), 'central.csv': 'title\nZinc for colds\n' };
  await importCsv(review, paperIn('Gait Research'), '?findDuplicates=false');
  const page = await open(review.admin, `/projects/${review.project}/duplicates`);
  await sees(page, '1 imported study has not been searched for duplicates');
  await visit(page, 'Import');
  await page
    .locator('[type=file]')
    .setInputFiles(
      Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/csv', buffer: Buffer.from(text) })),
    );
  await click(page, 'Check the files');
  await sees(page, 'Import 2 files');
  await reloadDuring(page, 'Import 2 files', /\/imports/);
  await sees(page, 'Not imported: central.csv.');
  await audit(page, 'import-missing');
  await until('the search', async () => !(await read(review, 'duplicates/count')).unsearched);
  assert.equal((await read(review, 'studies')).items.length, 1);
  await attach(page, 'central.csv', files['central.csv']);
  await click(page, 'Check the file');
  await click(page, 'Import 1 record');
  await sees(page, 'Merged 0 duplicates');
  assert.equal(await page.getByText(/Not imported|not been searched/).count(), 0);
});
