// Double clicks, held keys, reloads and undo: nothing is decided unseen, and nothing typed is lost.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { Daemon } from '../http/support/daemon.js';
import { fileOf } from '../http/support/bulk.js';
import { find, paper } from '../http/support/merging.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { audit, card, click, faults, launch, newProfile, sees, skip, textbox, visit } from './browser.js';
import { voteByKeys } from './keyboard.js';

let daemon: Daemon, browser: Browser;
before(async () => {
  if (!skip) [daemon, browser] = await Promise.all([Daemon.start({ 'console-directory': 'web/dist' }), launch()]);
});
after(() => Promise.all([browser?.close(), daemon?.done()]));

const shown = (page: Page) => page.locator('article h2').innerText();
const button = (page: Page, name: string) => page.getByRole('button', { name }).first();

async function begin(mode: 'single' | 'dual', titles = ['Trial 0', 'Trial 1', 'Trial 2', 'Trial 3']) {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer', 'admin'),
    page = await newProfile(browser);
  await review.addStudies(titles.map((title, index) => ({ title, year: index % 2 ? 2020 : undefined })));
  const screening = await Screening.add(review, { agreement: { mode }, criteria: 'Adults.' });
  const open = (path: string) => page.goto(`${daemon.api}/app/#/projects/${review.project}/${path}?token=${ada.token}`);
  return { review, ada, page, screening, open };
}

async function untilNext(page: Page, act: () => Promise<unknown>): Promise<string> {
  const title = await shown(page);
  await act();
  await page.getByRole('heading', { name: title }).waitFor({ state: 'detached' });
  await button(page, 'Exclude').click({ trial: true });
  return title;
}

test(
  'a slow double click, a held Enter and a bouncing key each vote once, and a note survives a reload',
  { skip },
  async () => {
    const { ada, page, screening, open } = await begin('single');
    await open(`next/${screening.stage}`);
    await click(page, 'Start screening');
    const clicked = await untilNext(page, () => button(page, 'Exclude').click());
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await button(page, 'Exclude').focus();
    const held = await untilNext(page, () => page.keyboard.down('Enter'));
    await page.keyboard.down('Enter');
    await page.keyboard.up('Enter');
    const bounced = await untilNext(page, () =>
      page.evaluate(() => {
        // An event is stamped when it is created, so a late timer does not change the gap.
        const [press, bounce] = [0, 1].map(() => new KeyboardEvent('keydown', { key: 'e' }));
        dispatchEvent(press!);
        setTimeout(() => dispatchEvent(bounce!), 50);
      }),
    );
    await textbox(page, 'Note').fill('Ask the authors');
    await sees(page, 'You have screened 3,');
    await page.reload();
    assert.equal(await textbox(page, 'Note').inputValue(), 'Ask the authors');
    const { items } = await body(ada.get(`${screening.path}/votes`));
    assert.deepEqual(items.map(({ title }: any) => title).sort(), [clicked, held, bounced].sort());
  },
);

test('undo after "Cannot be retrieved" brings that study back and keeps the vote before it', { skip }, async () => {
  const { review, ada, page, screening, open } = await begin('single');
  const fullTexts = await Screening.add(
    review,
    { agreement: { mode: 'single' } },
    { requiresInclude: screening.profile },
  );
  for (const study of review.studies) await body(screening.decide(ada, study, 'include'));
  await open(`next/${fullTexts.stage}`);
  const voted = await untilNext(page, () => voteByKeys(page, 'i'));
  const lost = await untilNext(page, () => click(page, 'Cannot be retrieved'));
  await untilNext(page, () => voteByKeys(page, 'u'));
  assert.equal(await shown(page), lost);
  await button(page, 'Cannot be retrieved').waitFor();
  assert.equal(
    (await body(ada.get(`${review.path}/studies/${review.studies[Number(lost.at(-1))]}`))).retrieval,
    'sought',
  );
  assert.deepEqual(
    (await body(ada.get(`${fullTexts.path}/votes`))).items.map(({ title }: any) => title),
    [voted],
  );
});

test('settling a conflict opens the next', { skip }, async () => {
  const { review, page, screening, open } = await begin('dual', ['Trial 0', 'Trial 1']);
  for (const decision of ['include', 'exclude'] as const) {
    const reviewer = await review.member('reviewer');
    for (const study of review.studies) await body(screening.decide(reviewer, study, decision));
  }
  await open('conflicts');
  await untilNext(page, () => voteByKeys(page, 'i'));
  await voteByKeys(page, 'i');
  await sees(page, 'No other conflict waits for you');
});

test('the duplicate queue works by keyboard, and an earlier merge can be split', { skip }, async () => {
  const { review, ada, page, open } = await begin('single', ['Rowing']);
  await review.addStudies([
    { ...paper(1), volume: '3' },
    paper(1),
    ...[2, 3, 4].flatMap((n) => [paper(n), { ...paper(n), year: 2019 }]),
  ]);
  await find(review);
  await body(ada.finish(`${review.path}/bulk-updates`, fileOf(`studyId,year\n${review.studies[1]},2001\n`)));
  await open('duplicates');
  await sees(page, '3 pairs left');
  await sees(page, '1 earlier merge to check');
  await audit(page, 'duplicate-queue');
  const steps = [
    ['b', '2 pairs left'],
    ['u', '3 pairs left'],
    ['r', 'Which is the main report'],
    ['2', '2 pairs left'],
    ['u', '3 pairs left'],
    ['n', '2 pairs left'],
    ['a', '1 pair left'],
  ] as const;
  const pair = () => page.getByRole('link', { name: 'Open A' }).first().getAttribute('href'),
    first = await pair();
  for (const [key, result] of steps) {
    await page.locator('.pair-actions button:not([aria-disabled])').first().waitFor();
    if (key === 'r' || key === 'n') assert.equal(await pair(), first, 'Undo shows its pair again');
    await page.keyboard.press(key);
    await sees(page, result);
  }
  await click(page, 'Split');
  await page.getByText('1 earlier merge to check').waitFor({ state: 'detached' });
  assert.equal((await body(ada.get(`${review.path}/studies`))).items.length, 8);
});

test(
  'a double click dismisses one pair, which can be undone, and unpublished criteria survive a reload',
  { skip },
  async () => {
    const { review, ada, page, open } = await begin('single', ['Walking', 'Walking', 'Swimming', 'Swimming']);
    const queued = async () => (await body(ada.get(`${review.path}/duplicates`))).items.length;
    await open('duplicates');
    await click(page, 'Find duplicates');
    await sees(page, '2 pairs left');
    await button(page, 'Not duplicates').dblclick({ delay: 100 });
    await sees(card(page, 'Kept apart'), 'Check again');
    await audit(page, 'kept-apart');
    assert.equal(await queued(), 1);
    await click(page, 'Undo');
    await sees(page, 'No pair has been kept apart');
    assert.equal(await queued(), 2);

    await visit(page, 'Protocol');
    await click(page, 'Edit the criteria');
    const criteria = page.getByLabel('Eligibility criteria');
    await criteria.fill('Adults with asthma.');
    await sees(page, 'not published yet');
    await page.reload();
    assert.equal(await criteria.inputValue(), 'Adults with asthma.');
    await audit(page, 'unpublished-criteria');
    await click(page, 'Cancel');
    await page.getByText('not published yet').waitFor({ state: 'detached' });
    await click(page, 'Edit the criteria');
    assert.deepEqual([await criteria.inputValue(), faults], ['Adults.', []]);
  },
);

test('a second click that begins on a busy button and ends after the response creates nothing', { skip }, async () => {
  const { review, page, open } = await begin('single');
  await open('studies');
  await visit(page, 'Extraction forms');
  await click(page, 'New form');
  await page.getByLabel('Name of the form').fill('Harms');
  await page.getByLabel('Reviewers for each study').waitFor();
  // Holds the moment between the response and the next page.
  await page.evaluate(
    `navigation.onnavigate = event => event.preventDefault(); submits = 0; addEventListener('submit', () => submits++)`,
  );
  await page.route(
    `**${review.path}/forms`,
    async (route) => {
      await page.locator('dialog fieldset:disabled').first().waitFor();
      await page.mouse.down({ clickCount: 2 });
      await route.continue();
    },
    { times: 1 },
  );
  const response = page.waitForResponse(`**${review.path}/forms`);
  await button(page, 'Create the form').hover();
  await page.mouse.down();
  await page.mouse.up();
  await response;
  await page.locator('dialog fieldset:disabled').first().waitFor({ state: 'detached' });
  await page.mouse.up({ clickCount: 2 });
  assert.equal(await page.evaluate('submits'), 1);
});
