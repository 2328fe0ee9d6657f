// The forms of built-in sign-in.
import type { Page } from 'playwright-core';

export const PASSWORD = 'a few unrelated words';

export async function fillCredentials(page: Page, signInName: string, password = PASSWORD): Promise<void> {
  await page.getByLabel('Sign-in name').fill(signInName);
  await page.getByLabel(/^(New p|P)assword/).fill(password);
}
