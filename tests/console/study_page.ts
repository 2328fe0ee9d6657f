import type { Page } from 'playwright-core';
import { click, question } from './browser.js';

export async function studyTab(page: Page, name: 'Summary' | 'Full text' | 'Answers' | 'History'): Promise<void> {
  const tabs = question(page, 'Parts of the study');
  await click(tabs, name);
  await tabs.locator('[aria-current=page]', { hasText: name }).waitFor();
}
