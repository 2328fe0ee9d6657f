// Saying which columns of a sheet make a result.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { pooled } from '../analyses.js';
import { attach, audit, boxOf, card, click, download, picture, reloadDuring, sees } from '../browser.js';
import { setSlot, slot, startPage } from '../recipes.js';
import { setUpStories, story } from '../stories.js';

setUpStories();

const ASTHMA = 'tests/console/sheets/asthma-trials.csv';

const createButton = (page: Page) => page.getByRole('button', { name: 'Create project' });

async function nameArm(page: Page, arm: string, name: string) {
  await page.getByRole('button', { name: `Edit the arm ${arm}` }).click();
  await page.getByLabel('Name of the arm').fill(name);
  await click(page, 'Done');
}

story('a blank recipe is filled, split and filtered, and each result has its own Confirm', async () => {
  const { page, projects } = await startPage();
  await page.locator('input[type=file]').setInputFiles(ASTHMA);
  await click(page, 'Keep only this one');
  await click(page, 'Clear');
  await setSlot(page, 'Trial', 'Study');
  await setSlot(page, 'm_int', 'Mean');
  await sees(page, 'The recipe is not complete.');
  assert.doesNotMatch(await page.locator('main').innerText(), /recipes\[|arms\[|`/);
  assert.ok(await createButton(page).isDisabled());
  await audit(page, 'recipe-incomplete');
  for (const [heading, name] of Object.entries({ s_int: 'SD', N1: 'n', m_uc: 'Mean', s_uc: 'SD', N2: 'n' }))
    await setSlot(page, heading, name);
  await sees(page, 'Which arm is the control?');
  assert.equal(await page.locator('.plot').count(), 0);
  await audit(page, 'recipe-control');
  await click(page, 'Group 2, with m_uc');
  await nameArm(page, 'Intervention', 'Self-management');
  await nameArm(page, 'Control', 'Usual care');
  await click(page, 'Split by Scale');
  await page.getByLabel('Add a column to keep rows by').selectOption({ label: 'Months' });
  await page.getByRole('checkbox', { name: /^6 / }).check();
  await page.keyboard.press('Escape');
  await page.getByLabel('Pool as', { exact: true }).last().selectOption('MD');
  await sees(page, '10 rows kept, 2 left out');
  await page.reload();
  await page.locator('input[type=file]').setInputFiles(ASTHMA);
  await sees(page, '10 rows kept, 2 left out');
  assert.deepEqual(await page.locator('.dropped > th > button').allInnerTexts(), ['2', '7']);
  await card(page, 'ACQ').getByLabel('Lower is better').check();
  await card(page, 'AQLQ').getByLabel('Higher is better').check();
  await sees(page, '0 of 2 confirmed.');

  await slot(page, 's_uc').click();
  await page.locator('.recipe-results').evaluate((pane) => pane.scrollTo(0, 0));
  await picture(page, 'start', 768, 1366);
  await click(page, 'More');
  const [menu, sheet] = [await boxOf(page.locator('.slot-menu')), await boxOf(page.locator('table.sheet'))];
  assert.ok(menu.y + menu.height <= sheet.y);
  await audit(page, 'recipe-menu');
  await page.keyboard.press('Escape');

  await click(card(page, 'ACQ'), 'Confirm');
  await sees(page, '1 of 2 confirmed.');
  await sees(card(page, 'AQLQ'), 'Unconfirmed');
  await click(page, 'Leave out row 3');
  await sees(page, '0 of 2 confirmed.');
  await click(page, 'Undo change');
  await click(card(page, 'AQLQ'), 'Confirm');
  await sees(page, '2 of 2 confirmed.');
  assert.equal(await card(page, 'About the file').count(), 0);
  await page.emulateMedia({ colorScheme: 'dark' });
  await audit(page, 'recipe-dark');

  await reloadDuring(page, 'Create project', /project-imports\?/);
  await sees(page, 'was interrupted');
  await page.locator('input[type=file]').setInputFiles(ASTHMA);
  await pooled(page, '7 studies');
  assert.equal(await page.getByText('Nobody has confirmed').count(), 0);
  assert.deepEqual(await projects(), ['asthma-trials']);
});

const TWO_ESTIMATES = `Study,OR,Lower,Upper,b2,e2,Exposure
Lund 2020,2,1,4,0.5,0.2,smoking
Berg 2019,2,1,4,0.5,0.2,smoking
Moe 2021,0.5,0.25,1,0.1,0.2,exercise
`;

story('a copy gives a further result, and the project keeps the recipes', async () => {
  const { page, projects } = await startPage();
  await attach(page, 'Risk.csv', TWO_ESTIMATES);
  await click(page, 'Keep rows by Exposure');
  await page.getByRole('checkbox', { name: /^smoking/ }).check();
  await click(page, 'Copy for a further result');
  await setSlot(page, 'b2', 'Estimate');
  await setSlot(page, 'e2', 'SE');
  await setSlot(page, 'Lower', 'Description');
  await setSlot(page, 'Upper', 'Description');
  await page.getByLabel('Measure of the estimates').selectOption('SMD');
  await sees(card(page, 'Risk (2)'), '0.50 (0.22 to 0.78), from 2 studies');
  await sees(card(page, 'Risk'), '2.00 (1.23 to 3.27), from 2 studies');
  await audit(page, 'recipe-copy');
  await click(page, 'Keep only this one');
  await card(page, 'Risk').waitFor({ state: 'detached' });
  await page.getByRole('radio', { name: 'Lower is better' }).check();
  await click(page, 'Create project');
  await pooled(page, '0.50 (95% CI 0.22 to 0.78)');
  assert.deepEqual(await projects(), ['Risk']);
  await click(page, 'Import report');
  await sees(card(page, 'Recipes'), 'column G is “smoking”');
  await audit(page, 'import-report-recipes');
  const { recipes, answers } = JSON.parse(await download(page, page, 'Download the recipes'));
  assert.deepEqual([recipes[0].slots.estimate, recipes[0].slots.se], ['E', 'F']);
  assert.ok(answers.some(({ value }: { value: string }) => value === 'lower'));
});

story('a sheet without usable numbers says what to add, and the choices follow into the corrected file', async () => {
  const { page } = await startPage();
  await attach(page, 'Tests.csv', 'Who,tval\nLund 2020,2.1\nBerg 2019,1.4\n');
  await sees(page, /add two columns to it: an estimate and its standard error/);
  await audit(page, 'recipe-blank');
  await setSlot(page, 'Who', 'Study');
  await attach(page, 'Tests.csv', 'v1,v2,Who,tval\n0.5,0.2,Lund 2020,2.1\n0.5,0.2,Berg 2019,1.4\n');
  await sees(page, 'Your choices for the last file are kept.');
  assert.equal(await slot(page, 'Who').innerText(), 'Study');
  await setSlot(page, 'v1', 'Estimate');
  await setSlot(page, 'v2', 'SE');
  await page.getByLabel('Measure of the estimates').selectOption('SMD');
  await sees(page, '0.50 (0.22 to 0.78), from 2 studies');
});

story('codes and compound cells get their meanings, and a preview that is on its way stops the import', async () => {
  const { page } = await startPage();
  const rows = ['Lund 2020,100/5,100/10,k', 'Berg 2019,100/10,100/20,k', 'Moe 2021,100/90,100/1,q'];
  await attach(page, 'Falls.csv', ['Study,aa,bb,Flag', ...rows].join('\n'));
  for (const heading of ['aa', 'bb']) {
    await slot(page, heading).click();
    await page.getByLabel('Each cell holds').selectOption('n / events');
    await page.keyboard.press('Escape');
  }
  await page.getByLabel('The control', { exact: true }).selectOption('The control is bb');
  await setSlot(page, 'Flag', 'Left out');
  await page.getByLabel('Meaning of k').selectOption('keep');
  await page.getByLabel('Meaning of q').selectOption('leaveOut');
  await audit(page, 'recipe-codes');
  await page.getByRole('radio', { name: 'Lower is better' }).check();
  await sees(page, '0.50 (0.28 to 0.90), from 2 studies');
  await sees(page, 'Nothing is stored yet.');
  await page.route('**/project-imports/preview*', () => {});
  await click(page, 'Leave out row 2');
  await sees(page, 'Reading the file again…');
  assert.ok(await createButton(page).isDisabled());
});

story('Confirm waits for a doubt whose proposal would change the plot', async () => {
  const { page } = await startPage();
  const rows = ['Lund 2020,5,100,10,100,Yes', 'Berg 2019,10,100,20,100,Yes', 'Moe 2021,90,100,1,100,No'];
  await attach(page, 'Falls.csv', ['Study,event.e,n.e,event.c,n.c,Include in analysis', ...rows].join('\n'));
  await page.getByRole('radio', { name: 'Lower is better' }).check();
  await sees(page, '0 of 1 confirmed.');
  assert.ok(await page.getByRole('button', { name: 'Confirm', exact: true }).isDisabled());
  await click(page.locator('.blockers'), 'What does “Include in analysis” hold?');
  assert.equal(await page.locator('.open-question:focus-within').count(), 1);
  await audit(page, 'recipe-blocked');
  await click(page, 'Read as “Whether the row is left out”');
  await sees(page, '0.50 (0.28 to 0.90), from 2 studies');
});

story('a result without a plot says why, and no project is made of it unasked', async () => {
  const { page, projects } = await startPage();
  await attach(page, 'Gaps.csv', 'Who,v1,v2,v3\nLund 2020,,0.5,a\nBerg 2019,,0.4,b\n');
  await setSlot(page, 'Who', 'Study');
  await setSlot(page, 'v1', 'Estimate');
  await sees(page, 'The column “v1” (Estimate) is empty.');
  await sees(page, 'The project would have 2 studies and no result.');
  await createButton(page).click();
  await page.getByRole('alertdialog').getByRole('button', { name: 'Cancel' }).click();
  assert.deepEqual(await projects(), []);
  await setSlot(page, 'v2', 'Estimate');
  await page.getByLabel('Measure of the estimates').selectOption('MD');
  await page.getByRole('radio', { name: 'Lower is better' }).check();
  await sees(page, 'no result that can be plotted.');
  await audit(page, 'recipe-no-plot');
  await sees(card(page, 'Gaps'), /It has no plot\.[^]*(standard error|SE)/);
  assert.equal(await page.getByRole('button', { name: 'Confirm', exact: true }).count(), 0);
});

story('the numbers of one arm become one group, and further differing columns are folded', async () => {
  const { page } = await startPage();
  const rows = ['Lund 2020,5,100', 'Berg 2019,9,100', 'Moe 2021,7,100'].map(
    (row, at) => row + `,${'ppq'[at]}`.repeat(6),
  );
  await attach(page, 'Cases.csv', ['Who,v1,v2,d1,d2,d3,d4,d5,d6', ...rows].join('\n'));
  for (const [heading, name] of Object.entries({ Who: 'Study', v1: 'Events', v2: 'n' }))
    await setSlot(page, heading, name);
  await click(page, 'There is only one group');
  await sees(card(page, 'Cases'), 'from 3 studies');
  await sees(card(page, 'Cases'), '3 more columns: d4, d5, d6');
  assert.equal(await page.locator('.differing li:visible').count(), 3);
  await click(page, 'What a result needs');
  await sees(page.getByRole('dialog'), 'are not rescaled');
  await audit(page, 'recipe-needs');
  await click(page, 'Close');
});

const TWO_MEASURES = `Study,Design of the work,Measure,Estimate,Lower,Upper
Lund 2020,Cohort,HR,2,1,4
Berg 2019,Cohort,OR,2,1,4
`;

story('estimates get the names of their sides, and two measures are pooled as one', async () => {
  const { page } = await startPage();
  await attach(page, 'Asthma.csv', TWO_MEASURES);
  await page.getByLabel('Which intervention are the estimates of?').fill('Smog');
  await page.getByLabel('What do the estimates compare it with?').fill('Clean air');
  await page.keyboard.press('Enter');
  await sees(page, 'Smog is compared with Clean air');
  await sees(page, 'Each measure has its own plot.');
  await audit(page, 'recipe-measures');
  assert.equal(await slot(page, 'Design of the work').innerText(), 'Design');
  await slot(page, 'Measure').click();
  await page.getByLabel('Meaning of HR').selectOption('OR');
  await sees(page, '2.00 (1.23 to 3.27), from 2 studies');
});

story('a card names the studies that its plot lacks', async () => {
  const { page } = await startPage();
  const rows = ['Lund 2020,Parallel,25,30,2,25,38,2', 'Berg 2019,Cross-over,25,31,3,25,37,3'];
  await attach(page, 'Pain.csv', ['Study,Design,n.e,mean.e,sd.e,n.c,mean.c,sd.c', ...rows].join('\n'));
  await page.getByRole('radio', { name: 'Lower is better' }).check();
  await sees(card(page, 'Pain'), 'Berg 2019 is imported, but not pooled.');
  await setSlot(page, 'Design', 'Description');
  await sees(card(page, 'Pain'), 'from 2 studies');
});

story('a card names the numbers that it does not use, and a baseline gives changes', async () => {
  const { page } = await startPage();
  const rows = ['Lund 2020,50,4,2,50,5,2,9,2,7,2', 'Berg 2019,50,4,3,50,5,3,8,3,6,3'];
  await attach(page, 'Pain.csv', ['Study,n.e,mean.e,sd.e,n.c,mean.c,sd.c,v1,v2,v3,v4', ...rows].join('\n'));
  await page.getByRole('radio', { name: 'Lower is better' }).check();
  await sees(card(page, 'Pain'), 'These numbers are not used: v1, v2, v3, v4');
  await click(page, 'Add its baseline');
  for (const [heading, name] of Object.entries({ v1: 'Mean', v2: 'SD', v3: 'Mean', v4: 'SD' }))
    await setSlot(page, heading, name);
  await page.getByRole('radio', { name: /^The changes/ }).check();
  await sees(card(page, 'Pain'), /−3\.00 .*from 2 studies/);
  await sees(card(page, 'Pain'), 'Changes are calculated from the values before and after, with a correlation of 0.5.');
  await sees(card(page, 'Pain'), /The baselines are “v1” for .*, “v3” for Control/);
});
