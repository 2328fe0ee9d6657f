// One extracts, another checks.
import assert from 'node:assert/strict';
import { taskPath } from '../http/support/gold.js';
import { body } from '../http/support/screening.js';
import { audit, boxOf, click, failRequests, saveStage, sees } from './browser.js';
import {
  addExtracted,
  checkingTeam,
  confirmUpTo,
  correctionIsSaved,
  currentLine,
  pressOn,
  startCorrecting,
} from './checking.js';
import { clickInMenu } from './comparisons.js';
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

story(
  'no key acts before a scanned page is drawn, a held key counts once, and confirmations outlast a reload',
  async () => {
    const { review, ada, ben } = await checkingTeam(daemon);
    const quotes = { 42: { page: 1, text: '24 pharmacies' } };
    const path = await addExtracted(review, ada, { pdf: 'tests/console/pdfs/fax.pdf', quotes });
    const page = await open(ben, '/projects');
    const { promise: mayLoad, resolve: load } = withResolvers();
    await page.route(/\/files\/[^/]+\/content/, (route) => mayLoad.then(() => route.continue()));
    await page.goto(`${daemon.api}/app/#${path}`);
    await page.locator('.check.current[aria-busy=true]').waitFor();
    await page.keyboard.press('1');
    await sees(page, '1 was ignored');
    await sees(page, '15 left to check');
    load();
    await pressOn(page, '1');
    await page.evaluate('new Promise((resolve) => setTimeout(resolve, 130))');
    for (let times = 0; times < 4; times++) await page.keyboard.down('1');
    await page.keyboard.up('1');
    await sees(page, '13 left to check');
    await sees(page, 'Draft saved');
    await page.reload();
    await sees(page, '13 left to check');
  },
);

story(
  'without a PDF, a correction that cannot be sent confirms nothing, and Finalise unchecked keeps the study listed',
  async () => {
    const { review, ada, ben } = await checkingTeam(daemon);
    const page = await open(ben, await addExtracted(review, ada, {}));
    await sees(page, 'Without a quote');
    await audit(page, 'checking-without-pdf');
    await confirmUpTo(page, 'Asthma control, 6 months, Action plan');
    await startCorrecting(page);
    await page.keyboard.type('9');
    await page.keyboard.press('Escape');
    await sees(currentLine(page), '1.22');
    const left = await page.locator('.checks-head h2').innerText();
    const mend = await failRequests(page, '/task');
    await startCorrecting(page);
    await page.keyboard.type('1.23\n');
    await sees(page, 'Your correction has not reached the server yet');
    assert.equal(await page.locator('.checks-head h2').innerText(), left);
    await mend();
    await click(page, 'Try again');
    await correctionIsSaved(page);
    await clickInMenu(page, 'Finalise unchecked');
    await click(page, 'Save the correction');
    await sees(page, 'Finalised, not checked');
    await click(page, 'Check');
    await sees(page, left);
  },
);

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

function withResolvers() {
  let resolve!: () => void;
  return { promise: new Promise<void>((done) => (resolve = done)), resolve };
}
