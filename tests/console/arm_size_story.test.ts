// Choosing an arm's n in a comparison.
import assert from 'node:assert/strict';
import { valuesOf } from '../http/support/arm_sizes.js';
import { taskPath } from '../http/support/gold.js';
import { body } from '../http/support/screening.js';
import { audit, click, sees } from './browser.js';
import { comparisonOf, difference, showForm } from './comparisons.js';
import { setUpStories, story } from './stories.js';

setUpStories();

story('after 285 is chosen, the final arm and its results show 285', async () => {
  const extracted = (n: number) => ({ arm: 'Action plan', n, isArmSize: true, events: 26, study: {} });
  const { review, people, show } = await comparisonOf({ Ada: extracted(300), Ben: extracted(285) });
  const page = await show(people[0]!);
  await sees(page, '1 difference left');
  await difference(page, 'Action plan: n').getByRole('button', { name: '285' }).click();
  await showForm(page);
  const sizes = page.getByRole('group', { name: /Action plan: n$/ }).getByRole('textbox');
  await sizes.nth(2).waitFor();
  assert.deepEqual(await Promise.all((await sizes.all()).map((box) => box.inputValue())), ['285', '285', '285']);
  await sizes.first().scrollIntoViewIfNeeded();
  await audit(page, 'arm-size');
  await click(page, 'Finalise');
  await page.getByText('See the results').waitFor();
  const { answers } = await body(review.admin.get(`${taskPath(review)}/gold`));
  assert.deepEqual([valuesOf(answers, 'arm.n'), valuesOf(answers, 'participants')], [[285], [144, 151, 285, 285]]);
});
