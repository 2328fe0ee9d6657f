// The overview, and the notes that it supplies to other pages.
import assert from 'node:assert/strict';
import { until } from '../http/locks/cluster.js';
import type { Schemas } from '../http/support/caller.js';
import { Chain } from '../http/support/chain.js';
import { approve } from '../http/support/gold.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { Tab } from '../http/support/tab.js';
import { audit, click, funnelStep, sees, visit } from './browser.js';
import { pageLoader } from './page_load.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

story('a report that was not retrieved is named in its step', async () => {
  const chain = await Chain.ready(daemon, 2),
    { review } = chain;
  for (const study of review.studies) await chain.include(study);
  for (const [at, status] of ['retrieved', 'notRetrieved'].entries()) {
    const study = `${review.path}/studies/${review.studies[at]}`;
    const { retrieval: baseStatus = null } = await body(review.admin.get(study));
    await body(review.admin.post(`${study}/retrieval`, { status, baseStatus }));
  }
  const page = await open(review.admin, `/projects/${review.project}`);
  await sees(page.locator('.funnel'), '1 study could not be retrieved');
});

story('a review looks finished only once it is checked, and not while a correction waits', async () => {
  const chain = await Chain.ready(daemon, 1),
    { review, ada, ben } = chain,
    study = review.studies[0]!;
  await chain.include(study);
  for (const reviewer of [ada, ben]) await chain.extract(reviewer, study, 'complete');
  await approve(review);
  const page = await open(review.admin, `/projects/${review.project}/inbox`);
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(/overview\?complete/, (route) => released.then(() => route.continue()));
  await visit(page, 'Overview');
  await sees(page.locator('.funnel > li').last(), 'Not checked yet');
  assert.equal(await page.getByText('the checks are clean').count(), 0);
  release();
  await sees(page, 'the checks are clean');
  await sees(page.locator('.funnel'), '1 study has no PDF');

  const tab = new Tab(review, ada);
  tab.base = (await body(ada.get(review.session(study)))).versionId;
  tab.etag = (await body(ada.get(tab.at))).etag;
  await tab.put({ participants: 2 });
  await page.reload();
  await sees(page.locator('.funnel > li').last(), '1 correction not handed in');
  await audit(page, 'overview');

  const own = await open(ada, `/projects/${review.project}/conflicts`);
  await sees(own, 'Resolver');
  await visit(own, 'Overview');
  await sees(own, '1 form to finish');
  await audit(own, 'overview-of-reviewer');
  await click(own, 'Finish your form');
  await own.waitForURL(new RegExp(`extract/${review.stage}/${study}`));
});

story('a page runs the checks only if it shows their result, and a note runs them once', async () => {
  const chain = await Chain.ready(daemon, 2),
    { review, ada, ben } = chain;
  for (const study of review.studies) await chain.include(study);
  for (const reviewer of [ada, ben]) await chain.extract(reviewer, review.studies[0]!, 'complete');
  await approve(review);
  await body(review.admin.finish(`${review.path}/stages/${chain.fullText.stage}/complete`, { body: {} }));
  // Until a job has stored a stage's totals, its page needs the complete overview.
  await until('the stored totals', async () => {
    const { steps }: Schemas['Overview'] = await body(review.admin.get(`${review.path}/overview`));
    return !steps.some(({ kind, partial }) => kind === 'screening' && partial);
  });
  const page = await open(review.admin, '/');
  const load = await pageLoader(page);
  async function runsOfChecks(path: string): Promise<number> {
    const { calls, errors } = await load(`${daemon.api}/app/#/projects/${review.project}/${path}`);
    assert.deepEqual(errors, []);
    return calls.filter((call) => /complete=true|\/checks$/.test(call.path)).length;
  }
  assert.equal(await runsOfChecks('screening'), 0);
  assert.equal(await runsOfChecks(`stages/${chain.fullText.stage}`), 0);
  assert.equal(await runsOfChecks('extraction'), 1, 'it lists the corrections');
  assert.equal(await runsOfChecks('prisma'), 1);
  const note = await page.locator('.note', { hasText: 'See the checks' }).locator('.grow').innerText();
  await click(page, 'See the checks');
  assert.equal(note, `${await page.locator('.checks .headline').innerText()}. Some work is unfinished.`);
});

story('completing a stage, and approving a change in it, say what is then open', async () => {
  const chain = await Chain.ready(daemon, 2, 'dual'),
    { review, fullText, ben } = chain,
    study = review.studies[0]!;
  await chain.include(study);
  await body(fullText.decide(ben, study, 'include'));
  const page = await open(review.admin, `/projects/${review.project}/stages/${fullText.stage}`),
    stage = page.getByRole('main');
  await click(stage, 'More › Complete the stage');
  await sees(stage, 'Screening: 1 study to screen');
  await audit(page, 'open-before-completion');
  await click(stage, 'Complete the stage');
  await sees(stage, 'This stage is completed, but work is open');

  const decide = { profileVersion: 1, decision: 'exclude', baseDecision: (await fullText.read(ben, study)).own!.id };
  await body(ben.post(`${fullText.path}/change-requests`, { studyId: study, reason: 'Misread', change: { decide } }));
  await visit(page, 'Overview');
  await click(page, 'See the requests');
  await click(page, 'Open the discussion');
  await sees(page, 'the study is undecided until you reopen the stage');
  await click(page, 'Accept');
  await sees(page, 'Accepted by you');
  await visit(page, 'Overview');
  await sees(page, '1 study undecided in a completed stage');
  await audit(page, 'open-after-approval');
  await click(page, 'Reopen the stage');
  await page.getByLabel('Reason for reopening').fill('A conflict');
  await click(page, 'Reopen');
  await page.getByLabel('Reason for reopening').waitFor({ state: 'detached' });
  await visit(page, 'Overview');
  await sees(page, '1 conflict to resolve');
});

story('an import is not done while files are missing, in this browser or another', async () => {
  const review = await Review.create(daemon),
    page = await open(review.admin, `/projects/${review.project}/import`);
  const files = {
    'pubmed.csv': 'title,year\nZinc for colds,2020\n,2021\n',
    'embase.ris': '\0\0',
    'central.csv': 'title\n',
  };
  const choose = (chosen: Record<string, string>) =>
    page
      .locator('[type=file]')
      .setInputFiles(
        Object.entries(chosen).map(([name, text]) => ({ name, mimeType: 'text/csv', buffer: Buffer.from(text) })),
      );
  await choose(files);
  await click(page, 'Check the files');
  await page.locator('button:not([aria-disabled])', { hasText: 'Import 1 of 3 files' }).click();
  await sees(page, 'Not imported: embase.ris, central.csv.');
  await sees(await open(review.admin, `/projects/${review.project}`), /Not imported: embase\.ris/);
  await visit(page, 'Overview');
  await sees(page, 'Not imported: embase.ris, central.csv');
  await sees(funnelStep(page, 'Records'), /\d wait for you/);
  await audit(page, 'overview-missing-files');
  await click(page, 'Dismiss');
  await sees(funnelStep(page, 'Records'), '1 unusable record was skipped');

  await visit(page, 'Import');
  await choose({ 'scopus.csv': 'title\nIron for anaemia\n' });
  await click(page, 'Check the file');
  await sees(page, 'Import 1 record');
  await sees(await open(review.admin, `/projects/${review.project}`), /Not imported: .*scopus\.csv/);
});
