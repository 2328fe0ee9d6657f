// What Safari 18 lacks, imitated in the test browser.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Review } from '../http/support/review.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

test('the style sheet has the prefix that Safari needs', () => {
  const css = readFileSync('web/dist/console.css', 'utf8');
  assert.equal(css.match(/-webkit-user-select/g)?.length, css.match(/[{;]user-select/g)!.length);
});

story('without field-sizing, a text area still grows with its text', async () => {
  const page = await open((await Review.create(daemon)).admin, '/new'),
    area = page.locator('textarea');
  await area.waitFor();
  await page.addInitScript(() => void (CSS.supports = () => false));
  await page.reload();
  await area.evaluate((element) => element.style.setProperty('field-sizing', 'fixed'));
  await area.fill('Adults\n'.repeat(10));
  assert.equal(await area.evaluate((element) => element.scrollHeight - element.clientHeight), 0);
});
