// An open tab whose person is removed from the project, or signs out elsewhere.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { until } from '../http/locks/cluster.js';
import type { Caller } from '../http/support/caller.js';
import { setRolesOnPurpose } from '../http/support/members.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { audit, click, failRequests, picture, sees, textbox } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

const POLL_MS = 30_000;
const REMOVED = 'You are no longer a member of this project, or it was deleted.';

const setRoles = (review: Review, person: Caller, roles: string[]) =>
  body(review.admin.post(`${review.path}/members`, { investigatorId: person.id, roles }));

/** A tab whose clock the test can move on to the next poll. */
async function openWithClock(person: Caller, path: string): Promise<Page> {
  const page = await open(person, path);
  await page.clock.install();
  await page.reload();
  return page;
}

async function secondTab(page: Page, person: Caller, path: string): Promise<Page> {
  const tab = await page.context().newPage();
  await tab.goto(`${daemon.api}/app/#${path}?token=${person.token}`);
  return tab;
}

async function assertCleared(page: Page) {
  assert.doesNotMatch(`${await page.title()} ${await page.locator('body').innerText()}`, /A review|Study 0/);
}

story('a removed member’s tabs clear the project and say why, and her input is there if she returns', async () => {
  const review = await Review.ready(daemon, 1);
  const ben = await review.member('reviewer');
  const project = `/projects/${review.project}`;
  const page = await openWithClock(ben, `${project}/extract/${review.stage}/${review.studies[0]}`);
  const other = await secondTab(page, ben, `${project}/studies`);
  await sees(other, 'Study 0');
  // Like a hidden tab, this one gets no poll.
  await other.route(/\/(inbox|overview)\b/, () => {});
  await page.bringToFront();
  await textbox(page, 'How many took part?').waitFor();
  await setRoles(review, ben, []);
  await textbox(page, 'How many took part?').fill('44');
  await page.clock.fastForward(POLL_MS);

  for (const tab of [page, other]) {
    await sees(tab, REMOVED);
    await assertCleared(tab);
  }
  await audit(page, 'removed-member');
  await setRolesOnPurpose(review, ben.id, ['reviewer']);
  await page.reload();
  await until('her input is back', async () => (await textbox(page, 'How many took part?').inputValue()) === '44');
});

story('text that was only on the screen is kept for her', async () => {
  const review = await Review.ready(daemon, 1);
  const ada = await review.member('admin');
  const page = await openWithClock(ada, `/projects/${review.project}/steps`);
  await page.locator('main form input').last().fill('1234');
  await setRoles(review, ada, []);
  await page.clock.fastForward(POLL_MS);
  await sees(page, REMOVED);
  await sees(page, 'You had typed this, and it was not saved');
  await picture(page, 'removed-member', 768, 1366);
  await page.reload();
  await sees(page, '1234');
  await click(page, 'Dismiss');
  await page.getByText('1234').waitFor({ state: 'detached' });
});

story('a 404 for one thing, or from a proxy, leaves the project on the screen', async () => {
  const review = await Review.ready(daemon, 1);
  const page = await openWithClock(review.admin, `/projects/${review.project}/studies`);
  await sees(page, 'Study 0');
  const isProject = (url: URL) => url.pathname === review.path;
  const notFound = await review.admin.get(`${review.path}/studies/${review.project}`);
  await page.route(/\/inbox\b/, (route) =>
    route.fulfill({ status: 404, contentType: 'application/problem+json', body: notFound.text }),
  );
  for (const isProxyDown of [false, true]) {
    if (isProxyDown) await page.route(isProject, (route) => route.fulfill({ status: 404, body: 'Not Found' }));
    const checked = page.waitForResponse((response) => isProject(new URL(response.url())));
    await page.clock.fastForward(POLL_MS);
    await (await checked).finished();
    await page.getByRole('link', { name: 'Study 0' }).hover();
    assert.equal(await page.getByText(REMOVED).count(), 0);
  }
});

story('Sign out clears her other tab, whose waiting vote is sent only when she is back', async () => {
  const review = await Review.ready(daemon, 1);
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  const study = review.studies[0]!;
  const voteOf = async (person: Caller) => (await screening.read(person, study)).own?.decision;
  const page = await open(ada, `/projects/${review.project}/screen/${screening.stage}/${study}`);
  await sees(page, 'Study 0');
  const ofBen = await secondTab(page, ben, `/projects/${review.project}/studies`);
  const account = await secondTab(page, ada, '/account');
  await sees(account, 'Personal data');
  await failRequests(account, '/decision');
  const reconnect = await failRequests(page, '/decision');
  await click(page, 'Include I');
  await sees(page, '1 vote is waiting for the server');
  await account.getByRole('button', { name: 'Sign out', exact: true }).click();
  await click(account.getByRole('alertdialog'), 'Sign out');

  await sees(page, 'You were signed out. Your work is saved; sign in to continue.');
  await assertCleared(page);
  await audit(page, 'signed-out');
  await picture(page, 'signed-out', 768, 1366);
  await sees(ofBen, 'Study 0');
  await reconnect();
  await page.goto(`${daemon.api}/app/#/?token=${ben.token}`);
  await sees(page, 'A review');
  assert.deepEqual([await voteOf(ada), await voteOf(ben)], [undefined, undefined]);
  await page.goto(`${daemon.api}/app/#/account?token=${ada.token}`);
  await until('her vote is sent', async () => (await voteOf(ada)) === 'include');
  assert.equal(await voteOf(ben), undefined);
});
