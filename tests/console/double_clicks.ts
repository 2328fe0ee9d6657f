// Makes every click of a story a double click.
import type { Browser, Locator } from 'playwright-core';
import { isFirefox } from './browser.js';

/** Firefox's driver never finishes a press during which the document is replaced. */
const LOADS_DOCUMENT = ['Sign in', 'Join the project'];

/**
 * Runs in the page. Chromium is told the count of each press. Firefox's driver counts by the clock, and on a busy machine
 * would send two single clicks.
 */
function expectDoubleClick(): void {
  const state = window as { presses?: number };
  if (state.presses === undefined) {
    const counted = Object.getOwnPropertyDescriptor(UIEvent.prototype, 'detail')!.get!;
    Object.defineProperty(MouseEvent.prototype, 'detail', {
      get() {
        return counted.call(this) && (state.presses === 2 ? 2 : 1);
      },
    });
    addEventListener('pointerdown', () => state.presses!++, true);
    addEventListener('keydown', () => (state.presses = Infinity), true);
  }
  state.presses = 0;
}

/** Call the result when the file ends: the files that follow in this process share Playwright. */
export async function doubleEveryClick(browser: Browser): Promise<() => void> {
  const page = await browser.newPage(),
    locator = Object.getPrototypeOf(page.locator('body'));
  const single = locator.click;
  locator.click = async function (this: Locator, options: object) {
    if (isFirefox && LOADS_DOCUMENT.includes(await this.innerText())) return single.call(this, options);
    if (isFirefox) await this.evaluate(expectDoubleClick);
    return single.call(this, { ...options, clickCount: 2, delay: 20 });
  };
  await page.close();
  return () => void (locator.click = single);
}
