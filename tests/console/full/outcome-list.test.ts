// The lead lists the review's outcomes in the builder, and changes the list after publishing.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Schemas } from '../../http/support/caller.js';
import { Daemon } from '../../http/support/daemon.js';
import { Review } from '../../http/support/review.js';
import { body } from '../../http/support/screening.js';
import { audit, click, faults, launch, newProfile, sees, skip } from '../browser.js';

test('a lead adds outcome tables to a form in use, lists outcomes and edits them later', { skip }, async (t) => {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist' }),
    browser = await launch();
  t.after(() => Promise.all([browser.close(), daemon.done()]));
  const review = await Review.create(daemon),
    page = await newProfile(browser);
  await review.addForm({ target: 1 }, [{ id: 'design', label: 'Setting', kind: 'text' }]);
  const field = (row: number, label: string) => page.getByRole('group', { name: `Outcome ${row}` }).getByLabel(label);
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/forms/${review.form}?token=${review.admin.token}`);
  await click(page, 'Add outcome tables');
  for (const [at, name] of ['Death', 'Pain'].entries()) {
    await click(page, 'Add an outcome');
    await field(at + 1, 'Outcome').fill(name);
  }
  await field(2, 'Usually reported as').selectOption('Mean and SD');
  await field(2, 'Unit or scale').fill('mm');
  await field(2, 'Benefit').selectOption('Lower is better');
  await field(2, 'Usual time points').pressSequentially('6 weeks,1,5 years');
  await page.getByRole('group', { name: 'Outcome 2' }).getByText('Subgroups', { exact: true }).click();
  await field(2, 'Subgroups, one on each line').pressSequentially('Adults, over 65\n\nChildren');
  await field(2, 'Move up').click();
  await audit(page, 'outcome-list');
  await click(page, 'Review and publish');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Publish/ })
    .click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });

  await field(1, 'Unit or scale').fill('cm');
  await field(2, 'Remove').click();
  await click(page, 'Review and publish');
  await sees(page, 'Removed “Death”. “Pain” has another unit or direction of benefit, also in earlier results.');
  const { draft }: Schemas['FormView'] = await body(review.admin.get(`${review.path}/forms/${review.form}`));
  assert.deepEqual(draft?.find(({ measures }) => measures === 'listedOutcome')?.options, [
    {
      id: 'pain',
      label: 'Pain',
      outcome: {
        type: 'meanSd',
        unit: 'cm',
        direction: 'lower',
        times: ['6 weeks', '1,5 years'],
        subgroups: ['Adults, over 65', 'Children'],
      },
    },
    { id: 'other', label: 'Another outcome' },
  ]);
  assert.deepEqual(faults, []);
});
