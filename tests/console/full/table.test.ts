// Outcome tables of released forms, beside a PDF, and where the reviewers differ in more than numbers.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { OUTCOMES } from '../templates.js';
import { CONTINUOUS, DICHOTOMOUS } from '../../http/support/released-templates.js';
import { complete } from '../../http/support/results.js';
import { audit, click, question, sees, textbox } from '../browser.js';
import { pairAs, showForm } from '../comparisons.js';
import { setUpStories, story } from '../stories.js';
import { cell, countActions, LAPTOP, listing, nameArms, numbers, paste, submit, trial } from '../tables.js';

setUpStories();

const enter = (page: Page, name: string, text: string) => textbox(page, name).pressSequentially(`${text}\n`);

story('a form that stores outcomes inside its arms gets one table, and each name is settled once', async () => {
  const { ada, ben, show, effects } = await trial(CONTINUOUS.definition.questions);
  for (const [person, arm, outcome, time] of [
    [ada, 'Aspirin', 'Pain', '4 weeks'],
    [ben, 'ASA', 'VAS', 'week 4'],
  ] as const) {
    const page = await show(person, 'extract'),
      actions = await countActions(page);
    await nameArms(page, arm, 'Placebo');
    await enter(page, 'Add an outcome', outcome);
    await page.getByLabel('Spread is reported as').selectOption('sd');
    await enter(page, 'Time point', time);
    await enter(page, 'Add a time point', '12 weeks');
    await cell(page, `${outcome}, ${time}, ${arm}: Mean`).pressSequentially(
      '12.1 (3.4)\n40\n15.2 (3.9)\n41\n9.5 (2.8)\n38\n14.7 (4.1)\n39',
    );
    await audit(page, 'table-released');
    await submit(page, 'Complete');
    assert.equal(await actions(), 16);
  }
  const page = await show(ada, 'reconcile');
  await pairAs(page, 'Aspirin');
  await sees(page, '2 differences left');
  await audit(page, 'table-released-pairing');
  await click(page, 'Pair them all');
  await click(page, 'You 4 weeks');
  await submit(page, 'Finalise');
  assert.deepEqual(await effects('time', 'm1i', 'sd1i', 'n1i', 'm2i'), [
    '12 weeks|9.5|2.8|38|14.7',
    '4 weeks|12.1|3.4|40|15.2',
  ]);
});

story('an arm added later gets its rows, and a number selected in the PDF fills a cell with its quote', async () => {
  const { ada, show } = await trial(DICHOTOMOUS.definition.questions, 'tests/console/pdfs/text.pdf'),
    page = await show(ada, 'extract');
  await nameArms(page, 'Placebo');
  await enter(page, 'Add an outcome', 'Stroke');
  await enter(page, 'Add an arm', 'Aspirin');
  await cell(page, 'Stroke, Placebo: Participants with the event').fill('27/138');
  await cell(page, 'Stroke, Aspirin: Participants with the event').click();
  const line = page.locator('.textLayer > span', { hasText: 'Table 1' }).first();
  await line.click();
  await line.evaluate((span) => getSelection()!.setBaseAndExtent(span.firstChild!, 6, span.firstChild!, 7));
  await sees(page, 'Fill in “1”');
  await page.keyboard.press('Enter');
  await sees(page, 'Filled in: Participants with the event 1.');
  await page.keyboard.type('140');
  assert.equal(await numbers(page, 'Stroke'), '27|138|1|140');
  await question(page, 'Stroke, Aspirin: Participants with the event')
    .getByRole('img', { name: 'Has a quote' })
    .waitFor();

  const divider = page.getByRole('separator');
  await divider.hover();
  await page.mouse.down();
  await page.mouse.move(LAPTOP.width / 3, 400);
  await page.mouse.up();
  await page.reload();
  assert.ok(Math.abs((await divider.boundingBox())!.x - LAPTOP.width / 3) < 20);
  await submit(page, 'Complete');
});

for (const [name, { definition }] of Object.entries({ 'inside its arms': DICHOTOMOUS, 'in tables': OUTCOMES }))
  story(`pairing outcomes stored ${name} does not ask for a time point that the reviewers agree on`, async () => {
    const { ada, ben, show, effects } = await trial(definition.questions);
    for (const [person, outcome] of [
      [ada, 'Death'],
      [ben, 'Mortality'],
    ] as const) {
      const page = await show(person, 'extract');
      await nameArms(page, 'Aspirin', 'Placebo');
      await enter(page, 'Add an outcome', outcome);
      if (definition === OUTCOMES.definition) {
        await page.getByRole('radio', { name: 'Parallel groups' }).check();
        await page.getByRole('combobox', { name: 'Reported as' }).selectOption('events');
      }
      await enter(page, 'Time point', '4 weeks');
      await enter(page, 'Add a time point', '12 weeks');
      await page
        .getByRole('group', { name: `${outcome}, 12 weeks, Placebo` })
        .first()
        .waitFor();
      await paste(
        page.getByRole('table', { name: outcome }).locator('.number input').first(),
        '1/10\n3/30\n2/10\n4/30',
      );
      await sees(page, '8 cells');
      await click(page, 'Complete');
      await sees(page, 'Nothing to review');
    }
    const page = await show(ada, 'reconcile');
    const time = definition === OUTCOMES.definition ? '' : ', 4 weeks';
    await pairAs(page, `Death${time}`);
    await sees(page, 'No differences left');
    await click(page, 'Finalise');
    await sees(page, 'No extractions are waiting');
    assert.deepEqual(await effects('outcome', 'time', 'ai', 'ci'), ['Death|12 weeks|2|4', 'Death|4 weeks|1|3']);
  });

story('an arm or outcome of one reviewer is kept or left out with its numbers', async () => {
  const { ada, ben, show, effects } = await trial(
    listing({ Death: { type: 'events' }, Survival: { type: 'estimate' } }),
  );
  for (const [person, arms, block] of [
    [ada, ['Low', 'High', 'Mistake', 'Placebo'], '1/10\n2/20\n9/90\n3/30'],
    [ben, ['Low', 'Open label', 'Placebo'], '1\tNR\n7/70\n3/30'],
  ] as const) {
    const page = await show(person, 'extract');
    await page.getByRole('radio', { name: 'Parallel groups' }).check();
    await nameArms(page, ...arms);
    await page.getByRole('checkbox', { name: 'Death' }).check();
    await paste(cell(page, 'Death, Low: Events'), block);
    if (person === ada) {
      await click(page, 'Remove “Mistake”');
      await page.getByRole('checkbox', { name: 'Survival' }).check();
      await page.getByRole('combobox', { name: 'Type of estimate' }).selectOption('HR');
      await paste(cell(page, 'Survival: Estimate'), '0.75 (0.61 to 0.92)');
      await audit(page, 'table-estimate');
    }
    await submit(page, 'Complete');
  }
  const page = await show(ada, 'reconcile');
  await click(question(page, 'High'), 'Keep');
  await click(question(page, 'Open label'), 'Leave out');
  await click(question(page, 'Survival'), 'Keep');
  await sees(question(page, 'Death, Low: n'), 'NR');
  await audit(page, 'table-kept');
  await click(page, 'You 10');
  await sees(page, 'No differences left');
  await showForm(page);
  assert.equal(await numbers(page, 'Survival'), '0.75|0.61|0.92||');
  await submit(page, 'Finalise');
  assert.deepEqual(await effects('outcome', 'ai', 'n1i', 'ci', 'n2i'), [
    'Death|1|10|3|30',
    'Death|2|20|3|30',
    'Survival||||',
  ]);
});

story('pairing an arm that was already kept shows its differences, and doubles no row', async () => {
  const { ada, ben, show, effects } = await trial(listing({ Death: { type: 'events' } }));
  for (const [person, arm, block] of [
    [ada, 'Aspirin', '1/10\n3/30'],
    [ben, 'ASA', '1\tNR\n3/30'],
  ] as const) {
    const page = await show(person, 'extract');
    await page.getByRole('radio', { name: 'Parallel groups' }).check();
    await nameArms(page, arm, 'Placebo');
    await page.getByRole('checkbox', { name: 'Death' }).check();
    await paste(cell(page, `Death, ${arm}: Events`), block);
    await submit(page, 'Complete');
  }
  const page = await show(ada, 'reconcile');
  await click(page, 'Not the same');
  for (const arm of ['Aspirin', 'ASA']) await click(question(page, arm), 'Keep');
  await sees(page, 'No differences left');
  await click(page, 'Same as “Aspirin”');
  await page.getByRole('button', { name: 'You 10' }).waitFor();
  await showForm(page);
  await paste(cell(page, 'Death, Aspirin: Events'), '5/50');
  await click(page, 'Undo');
  await page.locator('.undecided').getByRole('button', { name: 'You 10' }).waitFor();
  await cell(page, 'Death, Aspirin: n').fill('11');
  await click(question(page, 'Death, Aspirin: Not reported'), 'You Left blank');
  await submit(page, 'Finalise');
  assert.deepEqual(await effects('ai', 'n1i', 'ci', 'n2i'), ['1|11|3|30']);
});

story('publishing opens the next comparison', async () => {
  const { review, ada, ben, show } = await trial([{ id: 'size', label: 'Size', kind: 'integer' }]);
  await review.addStudies([{ title: 'A second trial' }]);
  for (const study of review.studies)
    for (const person of [ada, ben]) await complete(review, person, study, { size: 40 });
  const page = await show(ada, 'reconcile');
  await click(page, 'Finalise');
  await sees(page, 'A second trial');
  await submit(page, 'Finalise');
  await sees(page, 'No extractions are waiting');
});
