// The dialog in which Finalise asks why an answer is corrected.
import type { Page } from 'playwright-core';
import { click, sees } from './browser.js';

export async function giveReason(page: Page, reason = 'The paper says so'): Promise<void> {
  await page.getByRole('dialog').getByLabel('Reason').fill(reason);
  await click(page, 'Save the correction');
}

export async function submitCorrection(page: Page): Promise<void> {
  await click(page, 'Finalise');
  await giveReason(page);
  await sees(page, 'No extractions are waiting');
}
