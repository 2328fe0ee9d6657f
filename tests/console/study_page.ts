import type { Page } from 'playwright-core';
import { click, clickMore, question } from './browser.js';

export async function studyTab(page: Page, name: 'Summary' | 'Answers' | 'History'): Promise<void> {
  const tabs = question(page, 'Parts of the study');
  await click(tabs, name);
  await tabs.locator('[aria-current=page]', { hasText: name }).waitFor();
}

/** The study's state in one stage. */
export const stageStep = (page: Page, name: string) =>
  page.getByRole('listitem').filter({ has: page.getByRole('heading', { name, exact: true }) });

/** An item of the ⋯ menu of the first stage that has it. */
export const changeInStage = (page: Page, name: string) =>
  clickMore(
    page
      .locator('.stage-steps > li')
      .filter({ has: page.getByText(name, { exact: true }) })
      .first(),
    name,
  );
