// One daemon and one browser for all the stories of a test file.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import type { Caller } from '../http/support/caller.js';
import { Daemon } from '../http/support/daemon.js';
import { faults, launch, newProfile, skip } from './browser.js';

export let daemon: Daemon;
let browser: Browser;

/** Call this once, before the file's own hooks and stories. `options` gives further options of the daemon. */
export function setUpStories(options = async (): Promise<Record<string, string>> => ({})): void {
  before(async () => {
    if (skip) return;
    const flags = { 'console-directory': 'web/dist', ...(await options()) };
    [daemon, browser] = await Promise.all([Daemon.start(flags), launch()]);
  });
  after(() => Promise.all([browser?.close(), daemon?.done()]));
  afterEach(() => assert.deepEqual(faults.splice(0), []));
}

/** A page below `/app/#`, signed in as `person`. */
export async function open(
  person: Caller,
  path: string,
  at: { api: string } = daemon,
  options?: { nonsense: boolean },
): Promise<Page> {
  const page = await newProfile(browser, options);
  await page.goto(`${at.api}/app/#${path}?token=${person.token}`);
  // The script arrives after the load event, and only then takes the token out of the address.
  await page.waitForURL(({ hash }) => !hash.includes('token='));
  return page;
}

/** A failure shows what was on the screen. */
export function story(name: string, run: () => Promise<void>) {
  test(name, { skip }, () =>
    run()
      .catch(async (error) => {
        const screens = await Promise.all(
          browser.contexts().map((context) => context.pages()[0]!.locator('body').innerText()),
        );
        assert.fail([error.stack, ...screens.map((text) => text.replace(/\s+/g, ' '))].join('\n'));
      })
      .finally(() => Promise.all(browser.contexts().map((context) => context.close()))),
  );
}
