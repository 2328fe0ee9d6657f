// Reads what the console downloads: Word files, and the resolution of images.
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { click } from './browser.js';

/** With SCREENSHOTS, a copy is kept beside the pictures. */
export async function savedFile(page: Page, button: string): Promise<{ name: string; bytes: Buffer }> {
  const [file] = await Promise.all([
    page.waitForEvent('download', { timeout: 5 * Number(process.env['CONSOLE_TIMEOUT_MS'] ?? 60_000) }),
    click(page, button),
  ]);
  const saved = { name: file.suggestedFilename(), bytes: readFileSync(await file.path()) };
  if (process.env['SCREENSHOTS']) writeFileSync(join(process.env['SCREENSHOTS'], saved.name), saved.bytes);
  return saved;
}

export const savedWord = async (page: Page, part: 'Paper' | 'Supplement' = 'Paper'): Promise<Buffer> =>
  (await savedFile(page, `Download › ${part} Word`)).bytes;

/** The files of the Manuscript page's archive that are in `folder`. */
export const filesIn = (archive: Uint8Array, folder: string): Record<string, Uint8Array> =>
  Object.fromEntries(
    Object.entries(unzipSync(archive, { filter: ({ name }) => name.startsWith(`${folder}/`) })).map(([name, bytes]) => [
      name.slice(folder.length + 1),
      bytes,
    ]),
  );

export const partOf = (word: Uint8Array, part = 'document.xml'): string => strFromU8(unzipSync(word)[`word/${part}`]!);

const ENTITIES: Record<string, string> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

/** Each paragraph's text, also that of table cells and the descriptions of images. Raised marks are set off by spaces. */
export const paragraphsOf = (word: Uint8Array, part?: string): { style: string; text: string }[] =>
  partOf(word, part)
    .split('</w:p>')
    .map((paragraph) => ({
      style: /<w:pStyle w:val="(\w+)"/.exec(paragraph)?.[1] ?? '',
      text: [...paragraph.matchAll(/<w:t(?: [^>]*)?>([^<]*)|<wp:docPr [^>]*descr="([^"]*)|<w:(?:br|tab|vertAlign)\b/g)]
        .map(([, text, description]) => text ?? description ?? ' ')
        .join('')
        .replace(/&(\w+);/g, (_, name: string) => ENTITIES[name]!),
    }));

/** A reason to skip a test, or false. */
export const lacks = (program: string): string | false => !!spawnSync(program, ['--help']).error && `needs ${program}`;

export const pandoc = (from: string, to: string, input: Uint8Array): string =>
  execFileSync('pandoc', ['--from', from, '--to', to, '--wrap=none'], { input, encoding: 'utf8', maxBuffer: 1 << 26 });

type Resolution = { dpi: number; widthMm: number; heightMm: number };

const resolution = (dpi: number, width: number, height: number): Resolution => ({
  dpi: Math.round(dpi),
  widthMm: Math.round((width / dpi) * 25.4),
  heightMm: Math.round((height / dpi) * 25.4),
});

export function pngResolution(bytes: Uint8Array): Resolution {
  const png = Buffer.from(bytes);
  return resolution(png.readUInt32BE(png.indexOf('pHYs') + 4) * 0.0254, png.readUInt32BE(16), png.readUInt32BE(20));
}
