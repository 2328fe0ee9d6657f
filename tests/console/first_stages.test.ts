// Setting up the stages of a project whose protocol already states its scope.
import assert from 'node:assert/strict';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { click } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

for (const statements of [
  { kind: 'association', subjects: 'animals' },
  { kind: 'intervention', subjects: 'animals' },
])
  story(`the first stages keep a protocol’s ${statements.kind} in ${statements.subjects}`, async () => {
    const review = await Review.create(daemon);
    await body(review.admin.post(`${review.path}/protocol`, { baseVersion: 0, statements }));
    const page = await open(review.admin, `/projects/${review.project}/stages`);
    await click(page, 'Add screening and extraction');
    await page.getByRole('heading', { name: 'Title and abstract' }).waitFor();
    const { kind, subjects } = (await body(review.admin.get(`${review.path}/protocol`))).statements;
    assert.deepEqual({ kind, subjects }, statements);
  });
