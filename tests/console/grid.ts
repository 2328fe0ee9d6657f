// Boxing a table in the viewer, and what the form then holds.
import type { Page } from 'playwright-core';
import { rotated } from '../../web/src/components/viewer/rectangles.js';
import { click } from './browser.js';

export const gridOf = (page: Page) => page.getByRole('dialog', { name: 'Check what the table means' });

/** `box` has the left, top, right and bottom edge in fractions of the unrotated page. The wheel scrolls during the drag. */
export async function drawBox(page: Page, number: number, box: number[], turns = 0): Promise<void> {
  const sheet = page.locator(`.page[data-page-number="${number}"]`);
  const [x, y, width, height] = rotated([box[0]!, box[1]!, box[2]! - box[0]!, box[3]! - box[1]!], 90 * turns);
  async function moveTo(across: number, down: number) {
    await sheet.evaluate((element, down) => {
      const pane = element.closest('.pdf-pane > *')!;
      const [frame, own] = [pane.getBoundingClientRect(), element.getBoundingClientRect()];
      pane.scrollBy(0, own.y + down * own.height - frame.y - frame.height / 2);
    }, down);
    await sheet.locator('.textLayer:not([hidden]) .endOfContent').waitFor({ state: 'attached' });
    const own = (await sheet.boundingBox())!;
    await page.mouse.move(own.x + across * own.width, own.y + down * own.height, { steps: 3 });
  }
  await click(page, 'Read a table');
  await moveTo(x, y);
  await page.mouse.down();
  await moveTo(x + width, y + height);
  await page.mouse.up();
}

/** A line for each row of the outcome tables that has numbers, as in “Pain, 4 weeks, Aspirin: 12.1 3.4”. */
export const rowsInForm = (page: Page): Promise<string[]> =>
  page.locator('.outcome tbody tr').evaluateAll((rows) =>
    rows.flatMap((row) => {
      const boxes = [...row.querySelectorAll<HTMLInputElement>('.number input')].filter(({ value }) => value);
      const name = boxes[0]
        ?.closest('[role=group]')!
        .getAttribute('aria-label')!
        .replace(/: [^:]*$/, '');
      return name ? `${name}: ${boxes.map(({ value }) => value).join(' ')}` : [];
    }),
  );
