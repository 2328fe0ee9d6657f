// Coming from SyRF: its quantitative export leads to the plots, and its other exports move in.
import assert from 'node:assert/strict';
import { Review } from '../../http/support/review.js';
import { Screening } from '../../http/support/screening.js';
import { paper, syrfFile, twoDoses } from '../../http/support/syrf.js';
import { attach, audit, card, click, sees, visit } from '../browser.js';
import { startPage } from '../recipes.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

story('a quantitative export leads to its plots, and a later one is loaded into the review', async () => {
  const { page } = await startPage();
  const lund = { ...paper('Lund'), 'Is this a reconciliation?': 'True' };
  const rows = [lund, { ...lund, TimeInMinute: 7 }, { ...paper('Lund'), InvestigatorId: 'bo', InvestigatorName: 'Bo' }];
  await attach(page, 'Stroke.csv', syrfFile(rows.flatMap(twoDoses)));
  await sees(page, 'Answer 2 more questions.');
  await audit(page, 'start-syrf');
  await page.getByRole('radio', { name: /^The one with a yes to “Is this a reconciliation\?”/ }).check();
  await page.getByRole('radio', { name: /^The last that each cohort/ }).check();
  await sees(page, 'Nothing is stored yet.');
  await click(page, 'Create project');
  await page.waitForURL(/analyses/);
  await sees(page, 'Infarct volume: effect of the model');
  await audit(page, 'syrf-analyses');

  await visit(page, 'Move in');
  await click(page.getByRole('listitem').filter({ hasText: /extraction/i }), 'Move in here');
  await page.getByLabel('The work was done in').selectOption('SyRF');
  const berg = paper('Berg', 2);
  await attach(page, 'Later.csv', syrfFile([berg, { ...berg, TimeInMinute: 7 }].flatMap(twoDoses)));
  await page.getByLabel('Whose work is it?').selectOption({ label: 'Ada' });
  await click(page, 'Check the file');
  await page.getByLabel('Which time points are pooled?').selectOption('last');
  await audit(page, 'syrf-load');
  await click(page, 'Check the file');
  await click(page, 'Import 1 record and continue');
  await click(page, 'Load the work on 1 study');
  await card(page, 'Finished').waitFor();
});

story('a screening export lists its investigators, and brings their votes', async () => {
  const review = await Review.create(daemon);
  const people = { 'Ada Lund': await review.member('admin', 'reviewer'), Bo: await review.member('reviewer') };
  await Screening.add(review, { agreement: { mode: 'dual' } });
  const page = await open(people['Ada Lund'], `/projects/${review.project}/move-in`);
  const ids = [1, 2].map((number) => paper('', number)['StudyId']);
  await click(page, 'Move in here');
  await page.getByLabel('The work was done in').selectOption('SyRF');
  await attach(
    page,
    'Screening.csv',
    `StudyId,Title,SystematicSearchId,InvestigatorIds,InvestigatorNames,DateTimeOfScreenings,ScreeningDecisions,ScreeningStatus
${ids[0]},Stroke in rats,search,${ids.join(';')},Ada Lund;Bo,2024-01-05 10:00:00;2024-01-06 10:00:00,Included;Excluded,InsufficientlyScreened
`,
  );
  for (const [name, { id }] of Object.entries(people)) await page.locator(`[name="member:${name}"]`).selectOption(id);
  assert.equal(await page.locator('[name^="member:"]').count(), 2);
  await click(page, 'Check the file');
  await click(page, 'Import 1 record and continue');
  await click(page, 'Load the work on 1 study');
  await card(page, 'Finished').waitFor();
});
