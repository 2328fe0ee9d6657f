// The console before an activation, and beside a daemon of the previous release.
import assert from 'node:assert/strict';
import type { Route } from 'playwright-core';
import { Daemon } from '../http/support/daemon.js';
import { questionsOf } from '../http/support/meaning.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { floor } from '../http/support/upgrade.js';
import { card, click, sees } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

/** As the previous release responds to a request with `unknown` members. */
async function asPrevious(route: Route, unknown: object): Promise<void> {
  const response = await route.fetch({ postData: { ...route.request().postDataJSON(), ...unknown } });
  const headers = { ...response.headers(), 'supported-level': `${floor}` };
  await route.fulfill({ response, headers });
}

story('the console loads while every other request reaches a daemon that lacks its chunks', async () => {
  const review = await Review.ready(daemon, 1);
  const page = await open(review.admin, `/projects/${review.project}/inbox`);
  const refused = new Set<string>();
  // Routing turns the browser's cache off, so a chunk is missing only at its first request.
  await page.route('**/chunks/{main,chunk-}*', (route) => {
    const url = route.request().url();
    const isLoaders = route.request().resourceType() === 'fetch' && !refused.has(url);
    return isLoaders && refused.add(url) ? route.fulfill({ status: 404 }) : route.continue();
  });
  const retried = page.waitForResponse(
    (response) => /chunks\/main/.test(response.url()) && response.ok() && response.request().resourceType() === 'fetch',
  );
  await page.reload();
  await retried;
  await page.getByRole('heading', { name: 'Inbox', level: 1 }).waitFor();
  assert.ok(refused.size > 1);
});

story('outcomes can be edited before the activation, and an older daemon is asked again or named', async () => {
  const held = await Daemon.start({ 'console-directory': 'web/dist', activation: 'hold' });
  try {
    const review = await Review.create(held);
    await review.addForm({ target: 1 }, questionsOf([{ id: 'death', label: 'Death', outcome: { type: 'events' } }]));
    const page = await open(review.admin, `/projects/${review.project}/protocol`, held);
    const publications = '**/forms/*/publications';
    await click(page, 'Edit the outcomes');
    await page.getByLabel('Unit or scale').fill('deaths');

    await page.route(publications, (route) => asPrevious(route, { ofLaterRelease: true }));
    await click(card(page, 'Outcomes'), 'Save');
    await sees(page, 'its older release cannot save this. Nothing was changed.');
    await sees(page, 'Reload if something is missing');
    await page.unroute(publications);

    await page.route(publications, (route) => asPrevious(route, { ofLaterRelease: true }), { times: 1 });
    await click(card(page, 'Outcomes'), 'Save');
    await sees(page, 'Edit the outcomes');
    assert.equal((await body(review.admin.get(`${review.path}/forms/${review.form}`))).publishedVersion, 2);
    await page.goto('about:blank');
  } finally {
    await held.done();
  }
});

story('a page shows no read of an older daemon, and still asks again after it has warned', async () => {
  const held = await Daemon.start({ 'console-directory': 'web/dist', activation: 'hold' });
  try {
    const review = await Review.create(held);
    const page = await open(review.admin, `/projects/${review.project}/team`, held);
    const protocol = /\/v1\/projects\/[^/]+\/protocol(\?|$)/;
    const withoutMembers = (route: Route) => route.fulfill({ json: {}, headers: { 'X-Request-Id': 'older' } });
    const follow = (name: string) => page.getByRole('link', { name, exact: true }).first().click();
    await sees(page, 'Invite a colleague');

    await page.route(protocol, withoutMembers);
    await follow('Protocol');
    await sees(page, 'its older release cannot show this');
    await page.unroute(protocol);
    await follow('Settings');
    await sees(page, 'Invite a colleague');

    await page.route(protocol, withoutMembers, { times: 5 });
    await follow('Protocol');
    await sees(page, 'Add the registration');
    await page.goto('about:blank');
  } finally {
    await held.done();
  }
});
