// The menu's ways to a person's work and to the guide, on a laptop's screen.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { Chain } from '../http/support/chain.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { audit, card, click, jumpTo, sees, PLACES, visit } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

const LAPTOP = { width: 1366, height: 768 };

story('Screening and Extraction open the next study, or say why none waits', async () => {
  const chain = await Chain.ready(daemon, 2),
    { review, ada } = chain;
  const page = await open(ada, `/projects/${review.project}/inbox`);
  await visit(page, 'Screening');
  await page.waitForURL(/\/next\//);
  await page.goBack();
  await page.waitForURL(/inbox$/);

  await chain.screen(review.studies[0]!, 'include');
  await visit(page, 'Screening');
  await page.locator('.side').getByRole('link', { name: 'Screening 1' }).waitFor();
  await audit(page, 'menu-screening');
  await chain.fullText.decide(ada, review.studies[0]!, 'include');
  await visit(page, 'Extraction');
  await page.waitForURL(/\/extract\//);
  assert.equal(await page.locator('nav [aria-current=page] > svg + span').textContent(), 'Extraction');

  const lead = await open(review.admin, `/projects/${review.project}/extraction`);
  await sees(lead, 'You need the Reviewer role to fill in forms.');
  await sees(lead, 'For others: 1 study to extract');
  await audit(lead, 'menu-extraction');
});

story('Screening also opens the only queue when the stages have to be counted first', async () => {
  const { review, ada } = await Chain.ready(daemon, 2);
  await body(review.admin.finish(`${review.path}/statistics`, { body: { fold: false } }));
  assert.equal((await body(ada.get(`${review.path}/overview`))).complete, false);
  const page = await open(ada, `/projects/${review.project}/screening`);
  await page.waitForURL(/\/next\//);
});

story('a project without stages says so, and a page’s help opens in another tab', async () => {
  const review = await Review.create(daemon),
    page = await open(review.admin, `/projects/${review.project}/screening`);
  await sees(page, 'This project has no screening stage.');
  await visit(page, 'Duplicates');
  await page.getByRole('heading', { name: 'Duplicates', level: 1 }).waitFor();
  const [guide] = await Promise.all([page.context().waitForEvent('page'), click(page, 'Help')]);
  await guide.locator('h2:target', { hasText: 'Duplicates' }).waitFor();
  await guide.waitForLoadState();
  assert.ok(
    await guide
      .locator('main img')
      .first()
      .evaluate((image: HTMLImageElement) => image.naturalWidth > 0),
  );
  await audit(guide, 'guide');
});

const entriesOf = (page: Page) => page.locator('nav a > svg + span').allTextContents();

story('people see the entries that their role and their kind of review need', async () => {
  const { review, ada } = await Chain.ready(daemon, 1);
  const lead = await open(review.admin, `/projects/${review.project}`);
  await sees(lead, 'Settings');
  assert.deepEqual(await entriesOf(lead), Object.keys(PLACES));
  const reviewer = await open(ada, `/projects/${review.project}`);
  await sees(reviewer, 'Inbox');
  assert.deepEqual(await entriesOf(reviewer), ['Overview', 'Protocol', 'Studies', 'Screening', 'Extraction', 'Inbox']);

  const empty = await Review.create(daemon);
  const page = await open(empty.admin, `/projects/${empty.project}`);
  await sees(page, 'Settings');
  assert.deepEqual(await entriesOf(page), ['Overview', 'Protocol', 'Studies', 'Results', 'Paper', 'Inbox', 'Settings']);
});

story('every page opens from the menu, and the menu stays in view on a long page', async () => {
  const { review } = await Chain.ready(daemon, 1);
  await Screening.add(review, { agreement: { mode: 'dual' } });
  const page = await open(review.admin, `/projects/${review.project}`);
  for (const name of Object.values(PLACES)
    .flat()
    .filter((each) => !each.startsWith('My '))) {
    await visit(page, name);
    await page.getByRole('heading', { name, level: 1 }).waitFor();
  }
  await visit(page, 'Protocol');
  await card(page, 'Amendments').waitFor();
  for (const size of [LAPTOP, { width: 375, height: 720 }]) {
    await page.setViewportSize(size);
    await page.evaluate('scrollTo(0, document.body.scrollHeight)');
    assert.ok(await page.evaluate('scrollY > 100'));
    assert.equal(
      Math.trunc(Math.abs((await page.getByRole(size === LAPTOP ? 'navigation' : 'banner').boundingBox())!.y)),
      0,
    );
  }
});

story('the keyboard jumps to a study or a page, and only to those of one’s role', async () => {
  const { review, ada } = await Chain.ready(daemon, 1);
  await review.addStudies([{ title: 'Zinc for colds', authors: 'Ødegård, K.', year: 2019 }]);
  const page = await open(ada, `/projects/${review.project}/inbox`);
  await page.getByRole('heading', { name: 'Inbox', level: 1 }).waitFor();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('manuscript');
  await sees(page, 'Nothing matches');
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await page.keyboard.press('Control+k');
  await page.getByRole('option', { name: 'Inbox' }).first().waitFor();
  await audit(page, 'jump-to');
  await page.keyboard.type('zinc\n');
  await page.waitForURL(new RegExp(`studies/${review.studies.at(-1)}$`));
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await jumpTo(page, 'full', 'Full texts');
  await page.getByRole('heading', { name: 'Full texts', level: 1 }).waitFor();
});

story('the jump opens again before the browser has reported that it closed', async () => {
  const { review, ada } = await Chain.ready(daemon, 1);
  const page = await open(ada, `/projects/${review.project}/inbox`);
  await page.getByRole('heading', { name: 'Inbox', level: 1 }).waitFor();
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').evaluate((dialog: HTMLDialogElement) => {
    const reported = new Promise((resolve) => dialog.addEventListener('close', () => requestAnimationFrame(resolve)));
    dialog.close();
    dispatchEvent(new KeyboardEvent('keydown', { key: 'k', ctrlKey: true }));
    return reported.then(() => {});
  });
  assert.equal(await page.locator('dialog[open]').count(), 1);
});

story('the whole menu and ten studies with long titles fit the screen, also within a stage', async () => {
  const { review } = await Chain.ready(daemon, 1);
  await review.addStudies(
    Array.from({ length: 20 }, (_, n) => ({
      title: `A trial of zinc, number ${n}, ${'with a long and detailed subtitle '.repeat(6)}`,
      authors: 'Okafor, N.; Lindqvist, S.; '.repeat(5),
      journal: 'American Journal of Respiratory and Critical Care Medicine',
      year: 2000 + n,
    })),
  );
  const page = await open(review.admin, `/projects/${review.project}/studies`);
  await page.setViewportSize(LAPTOP);
  async function assertFits(selector: string, index: number) {
    const { y, height } = (await page.locator(selector).nth(index).boundingBox())!;
    assert.ok(y + height <= LAPTOP.height, `${selector} ends at ${y + height}`);
  }
  await assertFits('tr[data-index]', 9);
  await assertFits('nav a', -1);
  await page.getByLabel(/^Stage/).selectOption({ label: 'Screening' });
  await page.getByRole('group', { name: 'Result' }).waitFor();
  await assertFits('tr[data-index]', 9);
});

story('somebody who is no member is told so in plain words', async () => {
  const [review, other] = [await Review.create(daemon), await Review.create(daemon)];
  const page = await open(other.admin, `/projects/${review.project}`);
  await sees(page, 'This page does not exist, or you have no access to it.');
});
