// Corrections on their way to the results: unsent, waiting for approval, or discarded.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { OUTCOMES } from './templates.js';
import { Amending } from '../http/support/amending.js';
import { Extraction } from '../http/support/extraction.js';
import { approve, choose, reconcile } from '../http/support/gold.js';
import { flatten, outcomeTables } from '../http/support/results.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { asksBeforeClosing, audit, click, failRequests, sees, textbox, visit } from './browser.js';
import { clickInMenu } from './comparisons.js';
import { giveReason, submitCorrection } from './reasons.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { studyTab } from './study_page.js';
import { submit } from './tables.js';

setUpStories();

const UNSENT = 'are only in this browser';

async function typeOfflineAndLeave(page: Page, value: string) {
  await textbox(page, 'Participants').waitFor();
  await failRequests(page, '/v1/');
  await textbox(page, 'Participants').fill(value);
  await visit(page, 'Studies');
  await sees(page, UNSENT);
  await page.reload();
}

/** Delays the requests about a form until the result is called. */
async function holdRequests(page: Page): Promise<() => void> {
  let release!: () => void;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route('**/studies/*/forms/**', (route) => released.then(() => route.continue()));
  return release;
}

for (const [route, noun] of [
  ['extract', 'form'],
  ['reconcile', 'comparison'],
]) {
  story(`a correction that was left unsent in a ${noun} is announced until it is sent or discarded`, async () => {
    const made = await Extraction.done(daemon, 1),
      { review } = made,
      person = noun === 'form' ? made.pair[0] : review.admin;
    await approve(review);
    const page = await open(person, `/projects/${review.project}/${route}/${review.stage}/${review.studies[0]}`);
    await typeOfflineAndLeave(page, '44');
    await visit(page, 'Inbox');
    await sees(page, '0 (Extraction)');
    await audit(page, `unsent-${noun}`);
    await click(page, `Open the ${noun}`);
    await sees(page, 'Draft saved');
    const stored = await body(person.get(`${made.task(0)}/${noun === 'form' ? 'session/draft' : 'task'}`)),
      editor = page.url();
    assert.deepEqual(
      [(stored.content ?? stored.draft).answers[0].value, await page.getByText(UNSENT).count()],
      [44, 0],
    );

    await typeOfflineAndLeave(page, '45');
    await click(page, 'Discard them');
    await page.getByText(UNSENT).waitFor({ state: 'detached' });
    await page.goto(editor);
    assert.equal(await textbox(page, 'Participants').inputValue(), '44');
  });

  story(`a ${noun} asks before a reload until its draft is discarded`, async () => {
    const { review, pair } = await Extraction.done(daemon, 1);
    const page = await open(
      noun === 'form' ? pair[0] : review.admin,
      `/projects/${review.project}/${route}/${review.stage}/${review.studies[0]}`,
    );
    await textbox(page, 'Participants').fill('44');
    await sees(page, 'Draft saved');
    const release = await holdRequests(page);
    await (noun === 'form' ? click : clickInMenu)(page, 'Discard');
    await sees(page, 'Discarding…');
    assert.equal(await asksBeforeClosing(page), true);
    release();
    await page.getByText('Discarding…').waitFor({ state: 'detached' });
    assert.equal(await asksBeforeClosing(page), false);
    await page.reload();
    assert.equal(await textbox(page, 'Participants').inputValue(), '100');
  });
}

story('changes that reach the server while they are being discarded are not passed off as discarded', async () => {
  const { review, pair } = await Extraction.done(daemon, 1);
  const page = await open(pair[0], `/projects/${review.project}/extract/${review.stage}/${review.studies[0]}`);
  await textbox(page, 'Participants').waitFor();
  const release = await holdRequests(page);
  await textbox(page, 'Participants').fill('44');
  await visit(page, 'Studies');
  await click(page, 'Discard them');
  await page.locator('.note [aria-disabled]').waitFor();
  release();
  await sees(page, 'These changes have been sent meanwhile');
});

story('discarding a comparison brings back the final answers and clears the finding', async () => {
  const { review } = await Extraction.done(daemon, 1);
  const findings = async () => (await body(review.admin.get(`${review.path}/checks`))).open;
  await approve(review);
  const page = await open(review.admin, `/projects/${review.project}/reconcile/${review.stage}/${review.studies[0]}`);
  for (const value of ['44', '45']) {
    await textbox(page, 'Participants').fill(value);
    await sees(page, 'Draft saved');
    assert.equal(await findings(), 1);
    if (value === '45') await page.reload();
    else await audit(page, 'comparison-discard');
    await clickInMenu(page, 'Discard');
    await sees(page, 'No changes');
    assert.deepEqual([await textbox(page, 'Participants').inputValue(), await findings()], ['100', 0]);
  }
});

story('choices that a colleague’s Finalise set aside are a finding until they are discarded', async () => {
  const made = await Extraction.done(daemon, 1),
    { review } = made;
  const page = await open(review.admin, `/projects/${review.project}/reconcile/${review.stage}/${review.studies[0]}`);
  await textbox(page, 'Participants').fill('44');
  const editor = page.url();
  await click(page, 'Leave for later');
  await page.waitForURL(/comparisons$/);
  await reconcile(await review.member('reconciler'), made.task(0), choose({}));
  await visit(page, 'Checks');
  await sees(page, 'has other choices set aside in the comparison');
  await page.goto(editor);
  await sees(page, 'An earlier draft of yours');
  await audit(page, 'overtaken');
  await click(page, 'Discard it');
  await page.getByText('An earlier draft of yours').waitFor({ state: 'detached' });
  assert.equal(await textbox(page, 'Participants').inputValue(), '100');
  assert.deepEqual((await body(review.admin.get(`${review.path}/checks`))).findings, []);
});

story('a finding, a query and a change request name the outcome and the arm', async () => {
  const review = await Review.create(daemon),
    ben = await review.member('reviewer'),
    project = `/projects/${review.project}`;
  await review.addForm({ target: 1 }, OUTCOMES.definition.questions);
  await review.addStudies([{ title: 'Aspirin after stroke' }]);
  const quotes = [{ sha256: 'a'.repeat(64), page: 1, text: '16 died' }],
    ids = `${review.stage}/${review.studies[0]}`;
  const answers = flatten(
    outcomeTables([
      [
        { outcome: 'Death', format: 'events' },
        { events: 61, participants: 90 },
        { events: 20, participants: 91 },
      ],
    ]),
  ).map((answer) => (answer.value === 61 ? { ...answer, quotes } : answer));
  await body(ben.post(`${review.session()}/complete`, review.body({}, { answers })));
  await approve(review);
  await body(review.admin.finish(`${review.path}/stages/${review.stage}/complete`, { body: {} }));
  const lead = await open(review.admin, `${project}/checks`),
    page = await open(ben, `${project}/queries/${ids}`);
  await sees(lead, 'Events, Drug, 1 year, Death: 61 is not in');
  await sees(page, 'Events (Death, 1 year, Drug): 61');

  await page.goto(`${daemon.api}/app/#${project}/extract/${ids}`);
  const numbers = page.getByRole('table', { name: 'Death' }).locator('.number input');
  await numbers.first().fill('16');
  await numbers.last().fill('');
  await click(page, 'Complete');
  await click(page, 'Request a change');
  await sees(page, 'Events (Death, 1 year, Drug): 16 (was 61)');
  await page.getByLabel('Why is it needed?').fill('Swapped digits');
  await click(page, 'Send the request');
  await sees(page, '“Swapped digits”');
  await lead.reload();
  await click(lead, 'More for the checks › List the unfinished work');
  await sees(lead, '1 request is open.');
  await audit(lead, 'checks-request');
  await click(lead, 'Open the requests › Open the discussion');
  await sees(lead, 'Events (Death, 1 year, Drug): 16 (was 61)');
  await sees(lead, 'n (Death, 1 year, Placebo): 91 is removed');
  await audit(lead, 'change-request');
});

story('a stage that was completed in another tab can be reopened without a reload', async () => {
  const { review } = await Extraction.done(daemon, 1);
  await approve(review);
  const page = await open(review.admin, `/projects/${review.project}/inbox`);
  await page.getByRole('navigation').waitFor();
  await body(review.admin.finish(`${review.path}/stages/${review.stage}/complete`, { body: {} }));
  await page.evaluate((hash) => (location.hash = hash), `/projects/${review.project}/stages/${review.stage}`);
  await page.getByRole('button', { name: 'Reopen' }).waitFor();
});

for (const route of ['extract', 'reconcile']) {
  story(`a second tab gives the first time to save before it warns (${route})`, async () => {
    const { review } = await Extraction.done(daemon, 2),
      ada = await review.member('reviewer', 'reconciler');
    const first = await open(ada, `/projects/${review.project}/${route}/${review.stage}/${review.studies[0]}`),
      second = await first.context().newPage();
    await second.goto(
      `${daemon.api}/app/#/projects/${review.project}/extract/${review.stage}/${review.studies[1]}?token=${ada.token}`,
    );
    for (const page of [first, second]) await textbox(page, 'Participants').waitFor();
    // Playwright's clock would stop the rendering too.
    const grace = await second.evaluateHandle(() => {
      const now = Date.now(),
        schedule = window.setTimeout,
        held: (() => void)[] = [];
      Date.now = () => now;
      Object.assign(window, {
        setTimeout: (run: () => void, ms: number) => (ms === 2000 ? void held.push(run) : schedule(run, ms)),
      });
      return held;
    });
    for (const page of [first, second]) {
      await failRequests(page, '/v1/');
      await textbox(page, 'Participants').fill('44');
    }
    await visit(second, 'Studies');
    await sees(second, UNSENT);
    assert.equal(await second.getByText(UNSENT).count(), 1);
    await grace.evaluate((held) => held.forEach((run) => run()));
    await second.getByText(UNSENT).nth(1).waitFor();
  });
}

story('no difference is left when the reviewers correct their answers to the final one', async () => {
  const made = await Extraction.done(daemon, 1),
    { review } = made;
  const page = await open(review.admin, `/projects/${review.project}/reconcile/${review.stage}/${review.studies[0]}`);
  await textbox(page, 'Participants').fill('1198');
  await submitCorrection(page);
  await made.change(0, { n: 1198 });
  await page.goBack();
  assert.equal(await page.getByText(/differences? left/).innerText(), 'No differences left');
  await submit(page, 'Finalise');
  const { answers } = await body(review.admin.get(`${made.task(0)}/gold`));
  assert.equal(answers.find(({ question }: { question: string }) => question === 'n').value, 1198);
});

story('a correction is asked for its reason once, and the history shows it', async () => {
  const made = await Extraction.done(daemon, 1),
    { review } = made,
    project = `/projects/${review.project}`;
  await approve(review);
  const page = await open(review.admin, `${project}/reconcile/${review.stage}/${review.studies[0]}`),
    editor = page.url();
  await textbox(page, 'Participants').fill('110');
  await click(page, 'Finalise');
  await sees(page.getByRole('dialog'), '100 → 110');
  await click(page, 'Go back');
  assert.equal(await textbox(page, 'Participants').inputValue(), '110');
  await click(page, 'Finalise');
  await giveReason(page, 'The abstract gives the completers');
  await sees(page, 'No extractions are waiting');
  assert.deepEqual((await body(review.admin.get(`${review.path}/checks`))).findings, []);

  await page.goto(editor);
  await submit(page, 'Finalise');
  assert.deepEqual((await body(review.admin.get(`${review.path}/checks`))).findings, []);
  await page.goto(`${daemon.api}/app/#${project}/studies/${review.studies[0]}`);
  await studyTab(page, 'History');
  await sees(page, 'The abstract gives the completers');
});

story('a corrected number stays when a reviewer renames its arm, whichever name is chosen', async () => {
  for (const name of ['Drug', 'Aspirin']) {
    const made = await Amending.of(daemon, 2),
      { review } = made;
    await made.finalise({ from: '31', value: '13', reason: 'Swapped digits.' });
    await made.change('arm', 'Aspirin', 'Drug');
    const page = await open(review.admin, `/projects/${review.project}/reconcile/${review.stage}/${review.studies[0]}`);
    await sees(page, '1 difference left');
    await page.locator('.difference.name > .candidate', { hasText: name }).click();
    await sees(page, 'No differences left');
    await click(page, 'Finalise');
    if (name === 'Aspirin') {
      await sees(page.getByRole('dialog'), 'Drug → Aspirin');
      assert.equal(await page.getByRole('dialog').getByText('→').count(), 1);
      await giveReason(page, 'The paper names the drug');
    }
    await sees(page, 'No extractions are waiting');
    assert.deepEqual(await made.effects(), ['13', '32', '33', '34']);
    assert.deepEqual(await made.findings(), []);
  }
});

story('the sources of a disputed result lead to its comparison', async () => {
  const made = await Amending.of(daemon, 2),
    { review } = made;
  const [analysis] = await made.analyse({ times: ['8 weeks'], window: undefined });
  await made.change('mean', '30', '31');
  const page = await open(review.admin, `/projects/${review.project}/sources/${analysis}/${review.studies[0]}`);
  await sees(page, 'S0 n.d. is disputed');
  await audit(page, 'sources-disputed');
  await click(page, 'Compare S0 n.d.');
  await sees(page, '1 difference left');
});

story('a sole reviewer who renames an arm is asked about the name and her changed numbers only', async () => {
  const made = await Amending.of(daemon, 1),
    { review } = made;
  await made.finalise({ from: '31', value: '13', reason: 'Swapped digits.' });
  await made.change('arm', 'Aspirin', 'Drug');
  await made.change('mean', '23', '32');
  const page = await open(review.admin, `/projects/${review.project}/reconcile/${review.stage}/${review.studies[0]}`);
  await click(page, 'Finalise');
  await sees(page.getByRole('dialog'), 'Drug → Aspirin');
  assert.deepEqual(await page.getByRole('dialog').locator('p b').allInnerTexts(), ['Aspirin', '23']);
  await giveReason(page, 'As in Table 2');
  await sees(page, 'No extractions are waiting');
  assert.deepEqual(await made.effects(), ['13', '23', '33', '34']);
  assert.deepEqual(await made.findings(), []);
});
