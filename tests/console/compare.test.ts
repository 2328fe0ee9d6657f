// Settling the differences between extractions.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { haveSameNumbers } from '../../web/src/rules/wording.js';
import { taskPath } from '../http/support/gold.js';
import { body } from '../http/support/screening.js';
import { audit, click, sees } from './browser.js';
import { comparisonOf, difference, showForm, type Extracted } from './comparisons.js';
import { setUpStories, story } from './stories.js';

setUpStories();

test('texts are rewordings only if they have the same numbers in the same order', () => {
  for (const texts of [
    ['Local pharmacies', 'Pharmacies, local'],
    ['Three sessions', '3 sessions', 'coaching, three times'],
    ['1,200 adults, 1.50 mg', '1200 people took 1,5 mg'],
    ['aged 18-65', '18 to 65 years'],
    ['twice, p = .05', '2 times, p = 0.05'],
    ['Twenty-two sites, for six weeks', '22 sites, in a 6-week trial'],
    ['phase II', 'Phase 2'],
  ])
    assert.ok(haveSameNumbers(texts), texts[0]);
  for (const texts of [
    ['Three sessions', 'Three sessions', 'Two sessions'],
    ['10 mg for 5 days', '5 mg for 10 days'],
    ['a change of −0.5', 'a change of 0.5'],
    ['1,234 mg', '1.234 mg'],
    ['Aspirin 100 mg', 'Aspirin'],
    ['double-blind', 'single-blind'],
    ['from 1.2.2020', 'from 1.3.2020'],
    ['a change of –0.5', 'a change of 0.5'],
    ['for 6 weeks', 'for 6 months'],
    ['50 mg', '50µg'],
    ['aged < 65', 'aged ≥65'],
    ['under 65', 'over 65'],
    ['Phase II', 'Phase III'],
    ['first-line', 'second-line'],
    ['one third', 'one quarter'],
    ['2 million', '2 billion'],
  ])
    assert.ok(!haveSameNumbers(texts), texts[0]);
});

const quoteAt = (text: string, y: number) => ({
  page: 1,
  text,
  rectangles: [{ x: 1000, y, width: 2000, height: 200 }],
});
const ADA: Extracted = {
  arm: 'Action plan',
  events: 26,
  n: 147,
  study: { sites: 24, funder: 'Charity', setting: 'Local pharmacies', dose: 'Three sessions' },
  quotes: { 147: quoteAt('147 with the plan', 3000) },
};
const BEN: Extracted = {
  arm: 'Pharmacist group',
  events: 26,
  n: 156,
  study: { sites: 42, setting: 'Community pharmacies', dose: 'Two sessions' },
  quotes: { 156: quoteAt('(n = 156)', 2000) },
};

story('keys settle three extractions, typing settles nothing, and the paper follows', async () => {
  const { review, people, show } = await comparisonOf({ Ada: ADA, Cleo: ADA, Ben: BEN });
  await body(
    people[2]!.post(`${review.path}/studies/${review.studies[0]}/discussion`, {
      stageId: review.stage,
      text: 'Is there a footnote?',
    }),
  );
  const page = await show(people[0]!);
  const left = (count: number) => sees(page, `${count} difference${count === 1 ? '' : 's'} left`);
  // Escape ends a run of keys, as a pause does.
  const press = (key: string) => page.keyboard.press(key).then(() => page.keyboard.press('Escape'));
  await sees(page, 'Ben Is there a footnote?');
  assert.deepEqual(await page.locator('.people > span').allInnerTexts(), ['You', 'Ben', 'Cleo']);
  await press('1');
  await sees(page.locator('.current'), 'Pharmacies');
  await left(5);

  await page.keyboard.type('21');
  await sees(page, '2 did not count');
  await left(5);
  await press('Escape');
  await press('3');
  await sees(difference(page, 'Exacerbations, 6 months, Action plan: n').and(page.locator('.current')), '“(n = 156)”');
  await page.locator('.quote-pin').nth(1).waitFor();
  assert.deepEqual(
    await page
      .locator('.quote-pin')
      .evaluateAll((pins) => pins.map((pin) => [...pin.children].map((each: any) => each.dataset.initial).join())),
    ['A,C', 'B'],
  );
  await audit(page, 'compare');
  await press('o');
  await page.keyboard.type('148\n');
  await sees(page, 'Final answer: 148');
  await sees(page.locator('.current'), 'Left blank');
  await press('Escape');
  await press('2');
  await press('w');
  await left(1);
  await click(page, 'Finalise');
  await sees(difference(page, 'Intervention'), 'Choose the final answer');
  await click(page, 'Ben Two sessions');
  await click(page, 'Finalise › See the results');
  await page.waitForURL(/\/analyses$/);
  const { answers } = await body(people[0]!.get(`${taskPath(review)}/gold`));
  const values = (id: string) => answers.flatMap(({ question, value }: any) => (question === id ? value : [])).sort();
  assert.deepEqual(['arm', 'sites', 'participants', 'funder', 'setting', 'dose'].map(values), [
    ['Action plan', 'Usual care'],
    [24],
    [144, 148, 150, 151],
    [],
    ['Local pharmacies'],
    ['Two sessions'],
  ]);
});

story('a key, a double click or abandoned typing settles nothing unseen', async () => {
  const { people, show } = await comparisonOf({
    Ada: { ...ADA, isArmSize: true },
    Ben: { ...BEN, arm: ADA.arm, isArmSize: true },
  });
  const page = await show(people[0]!);
  const left = (count: number) => sees(page, `${count} differences left`);
  const press = (key: string) => page.keyboard.press(key).then(() => page.keyboard.press('Escape'));
  await left(5);
  await showForm(page);
  for (const key of ['2', 'w']) {
    await page.locator('.pane-body:has(> .differences)').evaluate((pane) => pane.scrollTo(0, pane.scrollHeight));
    await press(key);
    await page.locator('.difference.current:focus').waitFor();
    assert.equal(await page.locator('.difference.settled').count(), 0, key);
  }
  await page.getByRole('button', { name: 'Keep my wording' }).dispatchEvent('click', { detail: 2 });
  const size = difference(page, 'Action plan: n');
  await size.locator('.subject').click();
  await press('o');
  await page.keyboard.type('148');
  await left(4);
  assert.equal(await size.getByRole('textbox').inputValue(), '148');
  await page.keyboard.press('Escape');
  await left(5);
});

story('a third person sees letters, and a resolver finalises all that agree', async () => {
  const { review, people, show } = await comparisonOf({ Ada: ADA, Ben: ADA });
  const third = await show(review.admin);
  await sees(third, 'No differences left');
  assert.deepEqual(await third.locator('.people > span').allInnerTexts(), ['Reviewer A', 'Reviewer B']);
  await click(third, 'Leave for later');
  await sees(third, 'Finalise all that agree');
  const page = await show(people[0]!);
  await click(page, 'Leave for later › Finalise all that agree');
  await sees(page, 'Finalised 1 study');
  await sees(page, 'See the results');
});
