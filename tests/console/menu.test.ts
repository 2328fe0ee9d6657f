// The menu's ways to a person's work and to the guide, on a laptop's screen.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { Chain } from '../http/support/chain.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { audit, card, click, sees, TABS, visit } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

const LAPTOP = { width: 1366, height: 768 };

story('Screening opens a reviewer’s only queue, and otherwise lists the stages, as Extraction does', async () => {
  const chain = await Chain.ready(daemon, 2),
    { review, ada } = chain;
  const page = await open(ada, `/projects/${review.project}/inbox`);
  await visit(page, 'Screening');
  await page.waitForURL(/\/next\//);
  await page.goBack();
  await page.waitForURL(/inbox$/);

  await chain.screen(review.studies[0]!, 'include');
  await visit(page, 'Screening');
  await page.getByRole('link', { name: 'Screen studies' }).nth(1).waitFor();
  await audit(page, 'menu-screening');
  await chain.fullText.decide(ada, review.studies[0]!, 'include');
  await visit(page, 'Extraction');
  await click(page, 'Extract data');
  await page.waitForURL(/\/extract\//);
  assert.equal(await page.locator('nav [aria-current=page] span:first-child').textContent(), 'Extraction');

  const lead = await open(review.admin, `/projects/${review.project}/extraction`);
  await sees(lead, 'You need the Reviewer role to fill in forms.');
  await card(lead, 'Comparison').waitFor();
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
  const [guide] = await Promise.all([page.context().waitForEvent('page'), visit(page, 'Help for this page')]);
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

const entriesOf = (page: Page) => page.locator('nav a span:first-child').allTextContents();

story('people see the entries that their role and their kind of review need', async () => {
  const { review, ada } = await Chain.ready(daemon, 1);
  const lead = await open(review.admin, `/projects/${review.project}`);
  await sees(lead, 'Settings');
  assert.deepEqual(await entriesOf(lead), Object.keys(TABS));
  const reviewer = await open(ada, `/projects/${review.project}`);
  await sees(reviewer, 'Inbox');
  assert.deepEqual(await entriesOf(reviewer), ['Overview', 'Protocol', 'Studies', 'Screening', 'Extraction', 'Inbox']);

  const empty = await Review.create(daemon);
  const page = await open(empty.admin, `/projects/${empty.project}`);
  await sees(page, 'Settings');
  assert.deepEqual(await entriesOf(page), ['Overview', 'Protocol', 'Studies', 'Results', 'Paper', 'Inbox', 'Settings']);
  await page.goto(`${daemon.api}/app/#/projects/${empty.project}/conflicts`);
  await page.waitForURL(/comparisons$/);
});

story('every tab opens from the menu, and the menu stays in view on a long page', async () => {
  const { review } = await Chain.ready(daemon, 1);
  await Screening.add(review, { agreement: { mode: 'dual' } });
  const page = await open(review.admin, `/projects/${review.project}`);
  for (const name of Object.values(TABS).flat()) {
    await visit(page, name);
    await page.getByRole('heading', { name, level: 1 }).waitFor();
  }
  await visit(page, 'Protocol');
  await card(page, 'Amendments').waitFor();
  for (const size of [LAPTOP, { width: 375, height: 720 }]) {
    await page.setViewportSize(size);
    await page.evaluate('scrollTo(0, document.body.scrollHeight)');
    assert.ok(await page.evaluate('scrollY > 100'));
    assert.equal(Math.round((await page.getByRole('navigation', { name: 'Project' }).boundingBox())!.y), 0);
  }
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
