// A forest plot of more studies than are drawn at once.
import assert from 'node:assert/strict';
import { analysedReview, plotRow } from '../analyses.js';
import { audit, click, question, visit } from '../browser.js';
import { setUpStories, story } from '../stories.js';

setUpStories();

const STUDIES = 90;
/** In pixels. */
const A4 = { width: 794, height: 1123 };

story(
  'a far row of a plot gets its cells when it is scrolled to, chosen by keyboard, searched or printed',
  async () => {
    const { page, add } = await analysedReview();
    await add(Object.fromEntries(Array.from({ length: STUDIES }, (_, at) => [`Author${at + 10}`, {}])));
    await visit(page, 'Analyses');
    await click(page, 'Create the forest plot');
    const rows = page.locator('.plot a');
    const last = plotRow(page, 'Author99');
    async function reopen() {
      await page.evaluate('scrollTo(0, 0)');
      await page.reload();
      await plotRow(page, 'Author10').waitFor();
      assert.equal(await rows.count(), STUDIES);
      assert.equal(await rows.last().locator('[data-part]').count(), 0);
    }
    await rows.first().waitFor();

    await reopen();
    assert.equal(await page.locator('.analysis-study').count(), 0, 'a folded list is not drawn');
    const brief = (await rows.last().textContent())!;
    assert.match(brief, /^Author99 2020\s.*\[.+, .+\] [\d.]+%$/);
    const findsInLastRow = (text: string) => {
      const links = document.querySelectorAll('.plot a');
      getSelection()!.collapse(links[links.length - 1]!);
      const isFound = (window as unknown as { find: (text: string) => boolean }).find(text);
      return isFound && links[links.length - 1]!.contains(getSelection()!.anchorNode);
    };
    assert.ok(await page.evaluate(findsInLastRow, /\[.+\]/.exec(brief)![0]), 'the browser finds a far interval');

    await reopen();
    await audit(page, 'long-plot');
    await rows.last().scrollIntoViewIfNeeded();
    await last.waitFor();

    await reopen();
    await question(page, 'Forest plot').press('End');
    await last.locator('text.chosen').waitFor();

    await reopen();
    await page.keyboard.press('Control+f');
    await last.waitFor();

    await reopen();
    const printed = await page.evaluateHandle(() => {
      const seen = { wholeRows: 0 };
      addEventListener(
        'afterprint',
        () => (seen.wholeRows = document.querySelectorAll('a > [data-part=effect]').length),
      );
      return seen;
    });
    await page.pdf();
    assert.deepEqual(await printed.jsonValue(), { wholeRows: STUDIES });

    await page.emulateMedia({ media: 'print' });
    await page.setViewportSize(A4);
    const plot = (await page.locator('.plot svg').boundingBox())!;
    assert.ok(plot.x + plot.width <= A4.width, 'the plot ends within the sheet');
    assert.ok(plot.width > 0.85 * A4.width, 'no menu takes its room');
  },
);
