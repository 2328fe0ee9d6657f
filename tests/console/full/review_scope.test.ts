// A review's kind of question and its subjects, on the New project and Protocol pages.
import assert from 'node:assert/strict';
import { body } from '../../http/support/screening.js';
import { Review } from '../../http/support/review.js';
import { audit, click, sees, visit } from '../browser.js';
import { startedReview } from '../new_review.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

const statementsOf = async (review: Review) => (await body(review.admin.get(`${review.path}/protocol`))).statements;

story('an association in animals gets its form, and the protocol names its exposure', async () => {
  const { review, lead } = await startedReview(async (page) => {
    await page.getByRole('radio', { name: /^Association/ }).check();
    await page.getByLabel('Who was studied?').selectOption('Animals');
    await audit(page, 'scope-new-project');
  });
  assert.deepEqual(await statementsOf(review), { kind: 'association', subjects: 'animals' });
  const { draft: questions } = await body(review.admin.get(`${review.path}/forms/${review.form}`));
  const labelOf = (wanted: string) => questions.find(({ id }: { id: string }) => id === wanted)?.label;
  assert.equal(labelOf('control'), 'Is this the reference group?');
  assert.equal(labelOf('syrcle.housing'), 'Random housing');
  assert.equal(labelOf('icc'), undefined);

  await visit(lead, 'Protocol');
  await sees(lead, 'A review of an association with an exposure in animals');
  await click(lead, 'Add the exposure');
  await lead.getByLabel('Exposure', { exact: true }).fill('Lead');
  await click(lead, 'Save');
  await sees(lead, 'Edit the exposure');
  assert.equal((await statementsOf(review)).intervention, 'Lead');
});

story('a project that states neither is asked on the Protocol page', async () => {
  const review = await Review.create(daemon);
  const page = await open(review.admin, `/projects/${review.project}/protocol`);
  await click(page, 'State the kind of question and who was studied');
  await page.getByLabel('Kind of question').selectOption('singleGroup');
  await page.getByLabel('Who was studied').selectOption('people');
  await click(page, 'Save');
  await sees(page, 'A review of single groups in people');
  await audit(page, 'scope-protocol');
  assert.deepEqual(await statementsOf(review), { kind: 'singleGroup', subjects: 'people' });
});
