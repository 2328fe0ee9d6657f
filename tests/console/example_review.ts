// The way through the example review to a paper, for each way of starting it.
import type { Page } from 'playwright-core';
import { click, sees } from './browser.js';

/** Follows the printed link, signs in and opens the review. */
export async function openExample(page: Page, link: string) {
  await page.goto(link);
  await click(page, 'Sign in as Ada (fictional)');
  await click(page, 'Self-management for adults with asthma (fictional example)');
}

/** From the overview to the passage behind a row of the forest plot. */
export async function showPassage(page: Page) {
  await page.getByRole('link', { name: /^Asthma control/ }).click();
  await sees(page, 'Check the numbers of Elstowe 2021');
  await page.locator('.plot').getByText('Elstowe 2021', { exact: true }).click();
  await page.getByAltText('around “1.18 (SE 0.11)”').waitFor();
}

/** From that passage to its mark in the paper. */
export async function openPaper(page: Page) {
  await click(page, 'Open the paper');
  await page.locator('.pdf-marks.shown > div').waitFor();
  await page.locator('.textLayer').getByText('1.18 (SE 0.11)').waitFor();
}
