// Using a page without a pointer.
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';

const MOST_PRESSES = 60;

/** Presses Tab or Shift+Tab until `control` has the focus. */
export async function tabTo(control: Locator): Promise<void> {
  await control.page().bringToFront(); // Firefox lets keys press a button only in the active window
  for (let presses = 0; presses < MOST_PRESSES; presses++) {
    const key = await control.evaluate((target) =>
      target === document.activeElement
        ? undefined
        : target.compareDocumentPosition(document.activeElement!) & Node.DOCUMENT_POSITION_FOLLOWING
          ? 'Shift+Tab'
          : 'Tab',
    );
    if (!key) return;
    await control.page().keyboard.press(key);
  }
  assert.fail(`the Tab key does not reach ${control}`);
}

/** Activates a button or a link. */
export async function press(scope: Page | Locator, name: string | RegExp): Promise<void> {
  const control = scope
    .getByRole('button', { name, exact: true })
    .or(scope.getByRole('link', { name, exact: true }))
    .first();
  await tabTo(control);
  await control.page().keyboard.press('Enter');
}

export async function typeInto(control: Locator, text: string): Promise<void> {
  await tabTo(control);
  await control.page().keyboard.type(text);
}

/** The keys of a vote, once the study has been on the screen long enough to take one. */
export async function voteByKeys(page: Page, keys: string): Promise<void> {
  await page.locator('.verdicts button:not([aria-disabled])').first().waitFor();
  await page.keyboard.press('Escape'); // at this speed, two votes could spell a word
  await page.keyboard.type(keys);
}
