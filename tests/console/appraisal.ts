// The builder's dialog for appraisal tools.
import type { Locator, Page } from 'playwright-core';
import { click } from './browser.js';

export async function addTool(page: Page, name: string, edit?: (dialog: Locator) => Promise<void>): Promise<void> {
  await click(page, 'Add an appraisal tool');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Start from').selectOption({ label: name });
  await edit?.(dialog);
  await click(dialog, 'Add the tool');
  await dialog.waitFor({ state: 'detached' });
}
