// One person keeps one account, on a server without mail.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test, type TestContext } from 'node:test';
import type { Page } from 'playwright-core';
import { Daemon } from '../../http/support/daemon.js';
import { ctl, dataOf } from '../../http/support/integrity.js';
import { stop } from '../../http/support/upgrade.js';
import { audit, click, clickMore, faults, launch, sees, skip as noBrowser, visit } from '../browser.js';
import { fillCredentials } from '../joining.js';
import { startProxy } from './proxy.js';

const skip = spawnSync('caddy', ['version']).error ? 'needs caddy: sh deploy/bootstrap check-full' : noBrowser;
const NEW_PASSWORD = 'one that Ben remembers';

/** Installs a server, and returns its owner's page and a function that opens a URL in another browser profile. */
async function install(t: TestContext) {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist' }),
    browser = await launch();
  const proxy = await startProxy(daemon.api, dataOf(daemon), () => 'none');
  t.after(() =>
    browser
      .close()
      .then(proxy.stop)
      .then(() => daemon.done()),
  );
  await stop(daemon);
  await daemon.restart({}, { listen: new URL(daemon.api).host, 'sign-in-url': proxy.url });
  async function open(url: string) {
    const page = await browser.newPage({ ignoreHTTPSErrors: true });
    page.on('pageerror', (error) => faults.push(String(error.stack)));
    await page.goto(url);
    return page;
  }
  const link = ctl(['sign-in-link', '--control', daemon.control]).trim();
  ctl(['person', 'grant', link.split('/').at(-1)!.split('.')[0]!, 'administrator', '--control', daemon.control]);
  const ada = await open(link);
  await click(ada, 'Sign in');
  await click(ada, 'New project');
  await ada.getByLabel('Title of the review').fill('Asthma');
  await ada.getByLabel('Your name').fill('Ada');
  await click(ada, 'Create project');
  await sees(ada, 'Set a password');
  return { ada, open };
}

async function invite(lead: Page): Promise<string> {
  await visit(lead, 'Team');
  await lead.reload();
  await click(lead, 'Create a link');
  return lead.getByLabel('Invitation link').inputValue();
}

async function idOfBen(page: Page): Promise<string> {
  await click(page, 'Ben');
  return (await page.locator('details', { hasText: 'may ask for that id' }).locator('code').textContent())!;
}

async function signIn(page: Page, password?: string): Promise<void> {
  await fillCredentials(page, 'Ben@example.org', password);
  await click(page, 'Sign in');
}

async function join(page: Page, name: string, signInName: string): Promise<void> {
  await page.getByLabel('Your name').fill(name);
  await fillCredentials(page, signInName);
  await click(page, 'Join the project');
}

test(
  'a reviewer continues on a second browser, and gets back in after forgetting the password',
  { skip },
  async (t) => {
    const { ada, open } = await install(t),
      invitation = await invite(ada),
      desktop = await open(invitation);
    await desktop.route(
      '**/sign-up',
      (route) =>
        route
          .fetch()
          .then(() => desktop.context().clearCookies())
          .then(() => route.abort()),
      { times: 1 },
    );
    await join(desktop, 'Ben', 'ben@example.org');
    await sees(desktop, 'did not respond');
    await desktop.reload();
    await join(desktop, 'Ben', 'ben@example.org');
    const id = await idOfBen(desktop);

    const laptop = await open(invitation);
    await sees(laptop, 'already been used');
    await audit(laptop, 'used-invitation');
    await signIn(laptop);
    await sees(laptop, 'Asthma');
    assert.equal(await idOfBen(laptop), id);

    const phone = await open(await invite(ada));
    await join(phone, 'ben', 'ben2');
    await sees(phone, 'is already in this project');
    await audit(phone, 'namesake');
    await click(phone, 'Sign in instead');
    await signIn(phone, 'forgotten');
    await sees(phone, 'the password is wrong');

    await click(ada, 'Server');
    await clickMore(ada.getByRole('listitem').filter({ hasText: 'Ben' }), 'Recovery link');
    await phone.goto(await ada.getByLabel('Recovery link for Ben').inputValue());
    await click(phone, 'Sign in as Ben');
    await click(phone, 'Choose a new password');
    await phone.getByLabel('New password').fill(NEW_PASSWORD);
    await audit(phone, 'new-password');
    await click(phone, 'Change password');
    await sees(phone, 'Your password is saved');
    await laptop.goto(new URL(invitation).origin); // as he would type it
    await signIn(laptop, NEW_PASSWORD);
    assert.equal(await idOfBen(laptop), id);
    assert.deepEqual(faults, []);
  },
);
