// Outcome tables, from the reviewers' keys to the effect table.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { upload } from '../../http/support/full_texts.js';
import { body } from '../../http/support/screening.js';
import { audit, click, picture, question, sees } from '../browser.js';
import { setUpStories, story } from '../stories.js';
import { cell, countActions, LAPTOP, listing, nameArms, numbers, paste, submit, trial } from '../tables.js';
import { studyTab } from '../study_page.js';
import { giveReason, submitCorrection } from '../reasons.js';

setUpStories();

const PAIN = listing({ Pain: { type: 'meanSd', unit: 'mm', direction: 'lower', times: ['4 weeks', '12 weeks'] } });
const RESULTS = [
  ['12.1', '3.4', '40'],
  ['15.2', '3.9', '41'],
  ['9.5', '2.8', '38'],
  ['14.7', '4.1', '39'],
];
const COLUMNS = ['time', 'm1i', 'sd1i', 'n1i', 'm2i', 'sd2i', 'n2i'];
const effectsWith = (n: number) => ['12 weeks|9.5|2.8|38|14.7|4.1|39', `4 weeks|12.1|3.4|${n}|15.2|3.9|41`];

story('two arms at two times take 18 actions and their pairing 3, and a correction reopens a choice', async () => {
  const { ada, ben, show, effects } = await trial(PAIN);
  async function extract(person: typeof ada, arms: [string, string], keys: string) {
    const page = await show(person, 'extract'),
      url = page.url().split('?')[0]!,
      actions = await countActions(page);
    await page.getByRole('radio', { name: 'Parallel groups' }).check();
    await nameArms(page, ...arms);
    await page.getByRole('checkbox', { name: 'Pain' }).check();
    await cell(page, `Pain, 4 weeks, ${arms[0]}: Mean`).pressSequentially(keys);
    assert.equal(await numbers(page, 'Pain'), RESULTS.flat().join('|'));
    await submit(page, 'Complete');
    await sees(page, 'Nothing to review');
    async function correct(n: string) {
      await page.goto(url);
      await cell(page, `Pain, 4 weeks, ${arms[0]}: n`).fill(n);
      await sees(page, 'Not handed in');
      await submit(page, 'Complete');
    }
    return { actions: await actions(), correct };
  }
  const adas = await extract(ada, ['Aspirin', 'Placebo'], RESULTS.flat().join('\n'));
  const bens = await extract(
    ben,
    ['ASA', 'Control'],
    RESULTS.map(([mean, sd, n]) => `${mean} (${sd})\n${n}`).join('\n'),
  );
  assert.deepEqual([adas.actions, bens.actions], [18, 14]);

  const page = await show(ada, 'reconcile'),
    url = page.url().split('?')[0]!,
    actions = await countActions(page);
  const publish = () => submit(page, 'Finalise').then(() => sees(page, 'No extractions are waiting'));
  await sees(page.locator('.difference.pairing', { hasText: 'ASA' }), '12.1 (3.4), n = 40');
  await audit(page, 'table-pairing');
  await page.locator('.difference.pairing > .candidate', { hasText: 'Aspirin' }).click();
  await page.locator('.difference.pairing').waitFor({ state: 'detached' });
  await page.locator('.undecided > .candidate', { hasText: 'Placebo' }).click();
  await sees(page, 'No differences left');
  await publish();
  assert.equal(await actions(), 3);
  assert.deepEqual(await effects(...COLUMNS), effectsWith(40));

  await bens.correct('44');
  await page.goto(url);
  await sees(page, '1 difference left');
  await page.getByRole('button', { name: 'You 40' }).press('Enter');
  await publish();
  assert.deepEqual(await effects(...COLUMNS), effectsWith(40));

  await adas.correct('44');
  await page.goto(url);
  await sees(page, '1 difference left');
  await sees(page, 'Corrected since 40 was chosen');
  await click(page, 'Finalise');
  await sees(page, 'Choose again.');
  await audit(page, 'table-changed');
  await click(page, 'You 44 was 40');
  await submitCorrection(page);
  assert.deepEqual(await effects(...COLUMNS), effectsWith(44));

  const study = await show(ada, 'studies');
  await studyTab(study, 'Answers');
  await sees(study, '12 weeks');
  assert.equal(
    (await study.getByRole('table', { name: 'Pain' }).getByRole('cell').allInnerTexts()).join(' '),
    '12.1 3.4 44 15.2 3.9 41 9.5 2.8 38 14.7 4.1 39',
  );
  await audit(study, 'table-final');
});

story('one click hands in the numbers that were typed last', async () => {
  const { ada, ben, show, effects } = await trial(PAIN);
  async function typeAndSubmit(page: Page, text: string, name: 'Complete' | 'Finalise') {
    // With room below it, the bar grows downwards when it reports the fill.
    await page.setViewportSize({ ...LAPTOP, height: 1600 });
    await cell(page, 'Pain, 12 weeks, Placebo: Mean').fill(text);
    const button = (await page.getByRole('button', { name }).boundingBox())!;
    await Promise.all([
      page.waitForResponse((response) => response.url().endsWith('/complete') && response.ok()),
      page.mouse
        .click(button.x + 10, button.y + 10, { delay: 100 })
        .then(() => name === 'Finalise' && giveReason(page)),
    ]);
  }
  for (const person of [ada, ben]) {
    const page = await show(person, 'extract');
    await page.getByRole('radio', { name: 'Parallel groups' }).check();
    await nameArms(page, 'Aspirin', 'Placebo');
    await page.getByRole('checkbox', { name: 'Pain' }).check();
    await cell(page, 'Pain, 4 weeks, Aspirin: Mean').pressSequentially(RESULTS.flat().join('\n'));
    await typeAndSubmit(page, '20.5 (6.5) 30', 'Complete');
  }
  await typeAndSubmit(await show(ada, 'reconcile'), '21.5 (7.5)', 'Finalise');
  assert.equal((await effects('m2i', 'sd2i', 'n2i'))[1], '21.5|7.5|30');
});

story('pasted cells stay apart, and a paste can be undone', async () => {
  const { ada, show } = await trial([{ id: 'total', label: 'Randomised', kind: 'integer' }, ...PAIN]),
    page = await show(ada, 'extract');
  for (const text of ['954\t412', '954\n412']) {
    await paste(cell(page, 'Randomised'), text);
    assert.equal(await cell(page, 'Randomised').inputValue(), '954; 412');
    await sees(question(page, 'Randomised'), 'Enter a whole number');
  }
  await nameArms(page, 'Aspirin', 'Placebo');
  await page.getByRole('checkbox', { name: 'Pain' }).check();
  const first = cell(page, 'Pain, 4 weeks, Aspirin: Mean');
  await paste(first, '954\t412');
  await sees(page, 'Filled in: Mean 954, SD 412');
  await paste(first, '1\tNR\tNR\r\n30.5 ± 7.5\t6\r\n');
  assert.equal(await numbers(page, 'Pain'), '1|NR|NR|30.5|7.5|6||||||');
  await audit(page, 'table-paste');
  await first.press('Control+z');
  await paste(first, '1\t2\t3\t4');
  await sees(page, 'needs 4 cells, and the row has 3');
  for (const key of ['ArrowDown', 'ArrowRight', 'n', 'r', 'Tab', '7', 'Tab', '8', 'F2', 'x', 'Escape', 'ArrowUp', '9'])
    await page.keyboard.press(key);
  await page.reload();
  await question(page, 'Pain, 12 weeks, Aspirin: Mean').getByRole('img', { name: 'Note: x' }).waitFor();
  assert.equal(await numbers(page, 'Pain'), '954|412||9|NR|7|8|||||');
});

story("a paper's table is pasted beside its PDF", async () => {
  const { review, ada, show } = await trial(PAIN),
    printer = await (await show(ada, 'studies')).context().newPage();
  const rows = RESULTS.map(
    ([mean, sd, n], at) =>
      `<tr><td>${at < 2 ? 4 : 12} weeks<td>${at % 2 ? 'Placebo' : 'Aspirin'}<td>${mean} (${sd})<td>${n}`,
  );
  await printer.setContent(`<body style="margin: 36px; font: 14px/1.5 serif"><h3>Aspirin for knee pain: a randomised trial</h3><i>An invented study</i>
    <h4>Methods</h4>We randomised 81 adults with knee pain to aspirin or placebo, in parallel groups. They marked their pain on a line of 100 mm.
    <h4>Results</h4>Pain was lower with aspirin at both times. Two people in each group did not return at 12 weeks.<h4>Table 2. Pain in millimetres</h4>
    <table style="width: 100%; font: inherit; text-align: left; border-block: 1px solid"><tr><th>Time<th>Group<th>Mean (SD)<th>n${rows.join('')}</table>`);
  await body(upload(review, ada, review.studies[0]!, await printer.pdf({ format: 'A5' }), 'name=paper.pdf'));
  await body(review.admin.post(`${review.path}/stages/${review.stage}/name`, { name: 'Data extraction' }));
  const page = await show(ada, 'extract');
  await page.locator('.textLayer span').first().waitFor({ state: 'attached' });
  await page.getByRole('radio', { name: 'Parallel groups' }).check();
  await nameArms(page, 'Aspirin', 'Placebo');
  await page.getByRole('checkbox', { name: 'Pain' }).check();
  await paste(
    cell(page, 'Pain, 4 weeks, Aspirin: Mean'),
    RESULTS.map(([mean, sd, n]) => `${mean} (${sd}) ${n}`).join('\n'),
  );
  await sees(page, '12 cells');
  assert.equal(await numbers(page, 'Pain'), RESULTS.flat().join('|'));
  await sees(page, 'Draft saved');
  await picture(page, 'outcomes', 1000, LAPTOP.width);
});

story(
  'a pasted number replaces the number in its cell, or only its selected part, and continues a typed sign',
  async () => {
    const { ada, show } = await trial(PAIN),
      page = await show(ada, 'extract');
    await nameArms(page, 'Drug', 'Placebo');
    await page.getByRole('checkbox', { name: 'Pain' }).check();
    const mean = cell(page, 'Pain, 4 weeks, Drug: Mean');
    for (const [before, start, end, pasted, expected] of [
      ['-1.5', 0, 0, '451', '451'],
      ['1,204', 5, 5, '451', '451'],
      ['-', 1, 1, '451', '-451'],
      ['12', 0, 0, '451.', '451.'],
      ['-12.5', 1, 3, '13', '-13.5'],
      ['1234', 1, 3, '9', '194'],
      ['12', 2, 2, '451\n', '451'],
    ] as const) {
      await mean.fill(before);
      await mean.evaluate((box: HTMLInputElement, range) => box.setSelectionRange(...range), [start, end] as const);
      await paste(mean, pasted);
      assert.equal((await mean.inputValue()).trim(), expected);
    }
    await mean.press('Control+z');
    assert.equal(await mean.inputValue(), '12');
  },
);

story('an outcome stays under the pointer while it is pressed', async () => {
  const { ada, show } = await trial(PAIN),
    page = await show(ada, 'extract'),
    pain = page.getByRole('checkbox', { name: 'Pain' });
  await page.setViewportSize({ ...LAPTOP, height: 500 });
  await nameArms(page, 'Drug', 'Placebo');
  await question(page, 'Current cell').waitFor();
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  await pain.hover();
  await page.mouse.down();
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  await page.mouse.up();
  assert.equal(await pain.isChecked(), true);
});
