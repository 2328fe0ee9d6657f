// The steps of Check my document.
import { unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { click } from './browser.js';
import { paragraphsOf, partOf, savedFile } from './word_file.js';

export async function chooseDocument(page: Page, buffer: Buffer): Promise<void> {
  const field = page.getByLabel('Your document').and(page.locator(':enabled'));
  await field.setInputFiles({ name: 'Our paper.docx', mimeType: 'application/octet-stream', buffer });
}

/** The copy with comments. */
export async function checked(page: Page, file: Buffer): Promise<Buffer> {
  const download = page.getByRole('button', { name: /^Download the copy/ });
  await chooseDocument(page, file);
  await download.waitFor({ state: 'detached' });
  await click(page, 'Check');
  return (await savedFile(page, (await download.innerText()).trim())).bytes;
}

export function commentsOf(word: Uint8Array): string[] {
  if (!unzipSync(word)['word/comments.xml']) return [];
  const counts = partOf(word, 'comments.xml')
    .split('</w:comment>')
    .map((comment) => comment.split('</w:p>').length - 1);
  const lines = paragraphsOf(word, 'comments.xml').map(({ text }) => text);
  return counts.slice(0, -1).map((count) => lines.splice(0, count).join(' '));
}
