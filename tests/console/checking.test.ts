// One extracts, another checks.
import assert from 'node:assert/strict';
import { taskPath } from '../http/support/gold.js';
import { body } from '../http/support/screening.js';
import { audit, boxOf, saveStage, sees } from './browser.js';
import {
  addExtracted,
  checkingTeam,
  confirmUpTo,
  correctionIsSaved,
  currentLine,
  pressOn,
  startCorrecting,
} from './checking.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

const PDF = 'tests/console/pdfs/text.pdf';

story('a checker confirms each line with one key, corrects a number and a blank, and finalises', async () => {
  const { review, ada, ben } = await checkingTeam(daemon);
  const page = await open(ben, await addExtracted(review, ada, { pdf: PDF }));
  await sees(page, 'Extracted by Ada');
  await sees(page, '15 left to check');
  assert.ok(await page.getByRole('button', { name: 'Finalise', exact: true }).isDisabled());
  await startCorrecting(page);
  await page.keyboard.type('24\n');
  await correctionIsSaved(page);
  await sees(page.locator('.check.done'), /42\s*24/);
  assert.deepEqual(await confirmUpTo(page, 'Exacerbations, 6 months, Action plan'), [
    'Asthma control, 6 months, Action plan',
    'Asthma control, 6 months, Usual care',
  ]);
  await sees(currentLine(page), '26 with the event, of 156 participants analysed');
  await page.locator('.quote-rule:not([hidden])').waitFor({ state: 'attached' });
  const [mark, value] = [
    await boxOf(page.locator('.quote-marks > div').first()),
    await boxOf(page.locator('.values mark').first()),
  ];
  assert.ok(
    Math.abs(mark.y + mark.height / 2 - value.y - value.height / 2) < 3,
    'the marked line is level with the answer',
  );
  await audit(page, 'checking');
  await page.emulateMedia({ colorScheme: 'dark' });
  await audit(page, 'checking-dark');
  await page.emulateMedia({ colorScheme: 'light' });

  // A number that is typed outside a field confirms nothing.
  await page.keyboard.type('147');
  await sees(page, '1 did not count');
  await sees(page, '12 left to check');
  await page.keyboard.press('Escape');
  await startCorrecting(page);
  await page.keyboard.press('Tab');
  await page.keyboard.type('147');
  await audit(page, 'checking-correction');
  await page.locator('.check-editor .number input').last().press('Enter');
  await correctionIsSaved(page);
  assert.equal(await pressOn(page, 'n'), 'Exacerbations, 6 months, Usual care');
  await confirmUpTo(page, 'Hospital admissions');
  await startCorrecting(page);
  await page.keyboard.type('5\n147\n9\n144');
  await audit(page, 'checking-table');
  await page.locator('.check-editor .number input').last().press('Enter');
  await correctionIsSaved(page);
  assert.equal((await confirmUpTo(page)).at(-1), 'Exacerbations, 6 months, Usual care');
  await sees(page, 'All checked');
  await page.locator('.toolbar .primary:focus').waitFor();
  await page.keyboard.press('Enter');
  await sees(page, 'Give a reason for the correction');
  await page.keyboard.press('Enter');
  await sees(page, 'No extractions are waiting to be checked');
  const { answers, checkedBy } = await body(ben.get(`${taskPath(review)}/gold`));
  const values = (id: string) => answers.flatMap(({ question, value }: any) => (question === id ? value : [])).sort();
  assert.deepEqual([checkedBy, values('sites'), values('events')], [[ben.id], [24], [26, 38, 5, 9]]);
  assert.deepEqual(values('participants'), [144, 144, 147, 147, 155, 156]);
});

story('the stage offers checking, which removes Finalise all and makes invitations offer Resolver', async () => {
  const { review } = await checkingTeam(daemon);
  const page = await open(review.admin, `/projects/${review.project}/stages/${review.stage}`);
  const form = () => body(review.admin.get(`${review.path}/forms/${review.form}`));
  await page.getByRole('radio', { name: 'One person' }).check();
  await saveStage(page);
  assert.equal((await form()).checking, undefined);
  await page.getByRole('radio', { name: 'One extracts, another checks' }).check();
  await audit(page, 'checking-stage');
  await saveStage(page);
  const { capacity, checking, consensus } = await form();
  assert.deepEqual([capacity.target, checking, consensus], [1, true, undefined]);
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/comparisons`);
  await sees(page, 'No extractions are waiting to be checked');
  assert.equal(await page.getByRole('button', { name: 'Finalise all' }).count(), 0);
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/team`);
  await page.getByRole('checkbox', { name: 'Resolver', checked: true }).first().waitFor();
});

story('the lines of an animal review count animals', async () => {
  const { review, ada, ben } = await checkingTeam(daemon);
  const statements = { kind: 'intervention', subjects: 'animals' };
  await body(review.admin.post(`${review.path}/protocol`, { baseVersion: 0, statements }));
  const page = await open(ben, await addExtracted(review, ada, { pdf: PDF }));
  await currentLine(page).waitFor();
  await confirmUpTo(page, 'Exacerbations, 6 months, Action plan');
  await sees(currentLine(page), '26 with the event, of 156 animals analysed');
});
