// Signing in by links, and staying signed in at a provider.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Browser } from 'playwright-core';
import { Daemon } from '../http/support/daemon.js';
import { ctl } from '../http/support/integrity.js';
import { audit, click, faults, launch, MARKUP, newProfile, sees, skip, visit } from './browser.js';
import { TestProvider } from './provider.js';

let browser: Browser;
before(async () => {
  if (!skip) browser = await launch();
});
after(() => browser?.close());

test(
  'without passwords, the owner invites a colleague, who adds a device and ends its session',
  { skip },
  async (t) => {
    const daemon = await Daemon.start({ 'console-directory': 'web/dist', 'sign-in-url': 'loopback', passwords: 'off' });
    t.after(() => daemon.done());
    const [ada, ben, phone] = [await newProfile(browser), await newProfile(browser), await newProfile(browser)];
    const first = ctl(['sign-in-link', '--control', daemon.control]).trim();
    await phone.goto(first); // as a mail scanner would
    await sees(phone, 'Continue only if');
    await audit(phone, 'sign-in-link');
    await ada.goto(first);
    await ada.route(
      '**/v1/sign-in',
      (route) =>
        route
          .fetch()
          .then(() => ada.context().clearCookies())
          .then(() => route.abort()),
      { times: 1 },
    );
    await click(ada, 'Sign in');
    await sees(ada, 'did not respond');
    await ada.reload();
    await click(ada, 'Try again');
    await click(ada, 'New project');
    await ada.getByLabel('Title of the review').fill('Asthma');
    await ada.getByLabel('Your name').fill('Ada');
    await click(ada, 'Create project');
    await visit(ada, 'Team');
    await click(ada, 'Create a link');
    await phone.reload();
    await sees(phone, 'has been used');

    await ben.goto(await ada.getByLabel('Invitation link').inputValue());
    await ben.getByLabel('Your name').fill(`Ben ${MARKUP}`);
    await audit(ben, 'sign-up');
    await click(ben, 'Join the project');
    await sees(ben, 'Asthma');
    const tab = await ben.context().newPage();
    await tab.goto(`${daemon.api}/app/#/account`);
    await click(tab, 'Sign in on another device');
    await phone.goto(await tab.getByLabel('Link for your other device').inputValue());
    await click(phone, `Sign in as Ben ${MARKUP}`);
    await sees(phone, 'Asthma');
    await tab.reload();
    await sees(tab, 'End session');
    await audit(tab, 'sessions');
    await click(tab, 'End session');
    await tab.getByText('End session').waitFor({ state: 'detached' });
    await phone.reload();
    await sees(phone, 'Welcome');

    await tab.getByRole('button', { name: 'Sign out' }).click();
    await sees(tab.getByRole('alertdialog'), 'only signed-in browser');
    await click(tab.getByRole('alertdialog'), 'Sign out');
    await sees(tab, 'Welcome');
    await sees(ben, 'You were signed out');
    assert.equal(await ben.getByText('Asthma').count(), 0);
    assert.deepEqual(faults, []);
  },
);

test('a reload that cuts off a token renewal leaves the person signed in', { skip }, async (t) => {
  const provider = new TestProvider();
  await provider.start();
  t.after(() => provider.close());
  const daemon = await Daemon.start({
    'console-directory': 'web/dist',
    'console-client-id': 'console',
    'token-jwks': 'discover',
    'token-issuer': provider.issuer,
    'token-audience': 'evidenced',
    'console-auth-parameters': 'resource=urn:evidenced',
  });
  t.after(() => daemon.done());
  provider.register(`${daemon.api}/app/`);
  const page = await newProfile(browser);
  await page.goto(`${daemon.api}/app/#/account`);
  await click(page, 'Sign in');
  await page.getByLabel('Login').fill('ada');
  await page.keyboard.press('Enter');
  await sees(page, 'Personal data');

  // The provider spends the refresh token, and its response never arrives.
  const spent = new Promise(
    (resolve) => void page.route(`${provider.issuer}/token`, (route) => route.fetch().then(resolve), { times: 1 }),
  );
  await page.evaluate(() => {
    const key = Object.keys(sessionStorage).find((name) => name.startsWith('oidc.user:'))!;
    sessionStorage.setItem(key, JSON.stringify({ ...JSON.parse(sessionStorage.getItem(key)!), expires_at: 1 }));
  });
  await page.reload();
  await spent;
  assert.equal(provider.refreshes, 1);
  await page.reload({ waitUntil: 'commit' });
  await sees(page, 'Personal data');
});
