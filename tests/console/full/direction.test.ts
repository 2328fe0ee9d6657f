// A listed outcome on a study's own scale.
import assert from 'node:assert/strict';
import { audit, sees } from '../browser.js';
import { setUpStories, story } from '../stories.js';
import { cell, listing, nameArms, submit, trial } from '../tables.js';

setUpStories();

story('a reviewer who enters another scale is asked for its direction', async () => {
  const { ada, ben, show, effects } = await trial(
    listing({ Pain: { type: 'meanSd', unit: 'mm', direction: 'lower', times: ['4 weeks'] } }),
  );
  for (const person of [ada, ben]) {
    const page = await show(person, 'extract'),
      direction = page.getByRole('combobox', { name: 'Direction of benefit' });
    await page.getByRole('radio', { name: 'Parallel groups' }).check();
    await nameArms(page, 'Aspirin', 'Placebo');
    await page.getByRole('checkbox', { name: 'Pain' }).check();
    await cell(page, 'Pain, 4 weeks, Aspirin: Mean').pressSequentially('7\n2\n40\n5\n2\n41');
    assert.equal(await direction.count(), 0);
    await page.getByRole('textbox', { name: 'Unit or scale' }).pressSequentially('Comfort');
    await direction.selectOption('Higher is better');
    await audit(page, 'own-scale');
    await submit(page, 'Complete');
    await sees(page, 'Nothing to review');
  }
  const page = await show(ada, 'reconcile');
  await submit(page, 'Finalise');
  await sees(page, 'No extractions are waiting');
  assert.deepEqual(await effects('unit', 'better'), ['Comfort|higher']);
});
