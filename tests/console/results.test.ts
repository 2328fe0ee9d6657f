// The exports page shows the risk-of-bias figures, and what the analysis leaves out.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TEMPLATES } from './templates.js';
import { Daemon } from '../http/support/daemon.js';
import { approve } from '../http/support/gold.js';
import { DICHOTOMOUS } from '../http/support/released-templates.js';
import { complete, type Tree } from '../http/support/results.js';
import { Review } from '../http/support/review.js';
import { audit, click, download, faults, launch, MARKUP, newProfile, sees, skip } from './browser.js';
import { unfoldExports } from './exports.js';

test('every template can be published, and a form of two of them shows its results', { skip }, async (t) => {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist' }),
    browser = await launch();
  t.after(() => Promise.all([browser.close(), daemon.done()]));
  const review = await Review.create(daemon),
    other = await Review.create(daemon),
    ada = await review.member('reviewer');
  for (const { definition } of TEMPLATES) await other.addForm({ target: 2 }, definition.questions);
  const asked = [DICHOTOMOUS, ...TEMPLATES]
    .filter(({ name }) => /^Dichotomous|: randomised/.test(name))
    .flatMap(({ definition }) => definition.questions);
  await review.addForm({ target: 1 }, asked);
  await review.addStudies(
    ['Abbott', 'Baker', 'Chen'].map((authors) => ({ title: `By ${authors}`, authors, year: 2020 })),
  );
  const judged = Object.fromEntries(
    asked.filter(({ options }) => options).map(({ id, options }, at) => [id, options![at % 4]!.id]),
  );
  const arm = (name: string, control: boolean, events: number, analysed?: number): Tree => ({
    arm: name,
    control,
    outcome: { instances: [{ outcome: 'Death', events, ...(analysed && { analysed }) }] },
  });
  for (const [at, analysed] of [10, undefined].entries())
    await complete(review, ada, review.studies[at]!, {
      arm: { instances: [arm(`${MARKUP}, "new"`, false, 3, analysed), arm('Placebo', true, 5, 10)] },
      'rob.result': { instances: [{ 'rob.result': 'Death', ...judged }] },
    });
  await approve(review);

  const page = await newProfile(browser);
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/exports?token=${review.admin.token}`);
  await unfoldExports(page);
  for (const name of [/Traffic lights/, /Summary/])
    await page.getByRole('img', { name }).evaluate((image: any) => image.decode());
  assert.match(
    await download(page, page.getByRole('listitem').filter({ hasText: 'Effect table' }), 'CSV'),
    /\nAbbott 2020,Death,.*,3,10,5,10,/,
  );
  const [saved] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Codebook', exact: true }).click(),
  ]);
  assert.match(saved.suggestedFilename(), /^\w.* - Results table - Codebook\.csv$/);
  assert.match(
    await download(page, page.getByRole('listitem').filter({ hasText: 'Final answers' }), 'CSV'),
    /Study ID,Custom ID,/,
  );
  await audit(page, 'results');
  await page.getByRole('link', { name: 'See the checks' }).click();
  await sees(
    page.locator('.subject', { hasText: 'Baker 2020' }),
    `${MARKUP}, "new", Death: The number of participants is missing.`,
  );
  await click(page, 'More for the checks › List the unfinished work');
  await sees(page.locator('.subject', { hasText: 'Chen 2020' }), 'The study has no final answers yet.');
  assert.deepEqual(faults, []);
});
