import type { Page } from 'playwright-core';
import { card, sees } from './browser.js';

/** Opens every section of single files on the Exports page. */
export async function unfoldExports(page: Page): Promise<void> {
  const files = card(page, 'Single files');
  await sees(files, 'For the manuscript');
  await files.locator('.loading').waitFor({ state: 'detached' });
  for (const summary of await files.locator('summary').all()) await summary.press('Enter');
}
