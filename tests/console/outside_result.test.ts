// A network meta-analysis goes out as a sheet, comes back as an outside result, and reaches Word.
import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { add, reviewOf } from '../http/support/outcome-form.js';
import { analyse, NETWORK, png, trialOf, withFigure } from '../http/support/outside.js';
import { audit, click, download, MARKUP, sees, visit } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { paragraphsOf, savedWord } from './word_file.js';

setUpStories();

story('an outside result with its figure is rated, reaches Word, and becomes outdated', async () => {
  const review = await reviewOf(daemon, NETWORK);
  await analyse(review, ['Alpha', 'Beta', 'Placebo']);
  const page = await open(review.admin, `/projects/${review.project}/analyses`);
  await click(page, 'New analysis');
  await click(page, 'Add an outside result');
  await page.getByRole('textbox', { name: /^Name/ }).fill('The network');
  await page.getByRole('combobox', { name: 'Analysis' }).selectOption({ label: 'Death' });
  await click(page, 'Save');
  await sees(page, 'Network sheet for netmeta, with 3 studies.');
  assert.match(await download(page, page, 'Download the current export'), /^studlab,treat1,treat2,TE,seTE,sm,/);

  await click(page, 'Enter the result');
  await page.getByRole('textbox', { name: /^Method/ }).fill('We used netmeta 3.2.');
  await page.getByRole('textbox', { name: /^Result/ }).fill(`Beta ranked first ${MARKUP}.`);
  await page.getByRole('textbox', { name: 'Measure' }).fill('Odds ratio');
  await page.getByRole('textbox', { name: 'Estimate' }).fill('0.55');
  const figure = page.locator('input[type=file]');
  await figure.setInputFiles({ name: 'graph.png', mimeType: 'image/png', buffer: Buffer.from('%PDF-1.7') });
  await sees(page, /This is not a PNG or JPEG file/);
  await figure.setInputFiles({
    name: 'graph.jpg',
    mimeType: 'image/jpeg',
    buffer: await page.screenshot({ type: 'jpeg' }),
  });
  await page.getByRole('textbox', { name: /^Caption/ }).fill('The network graph');
  await audit(page, 'outside-editor');
  await click(page, 'Save');
  await page.getByRole('img', { name: 'The network graph' }).waitFor();
  await audit(page, 'outside-result');

  await visit(page, 'Summary of findings');
  await click(page, 'New table');
  await page.getByRole('combobox', { name: 'Analysis' }).selectOption({ label: 'The network' });
  await page.getByRole('textbox', { name: 'What the studies found' }).fill('Beta may reduce deaths');
  await click(page, 'Save the outcome');
  await page.getByText('Reasons and assumptions').click();
  await sees(page, 'Another program computed this result. Analysis: The network.');

  await visit(page, 'Manuscript');
  const word = await savedWord(page);
  const text = paragraphsOf(word).map((paragraph) => paragraph.text);
  assert.ok(text.includes(`Beta ranked first ${MARKUP}.`));
  assert.ok(text.some((line) => /^Figure \d\. The network graph$/.test(line)));
  const figureCount = text.filter((line) => /^Figure \d\. /.test(line)).length;
  assert.equal(Object.keys(unzipSync(word)).filter((name) => name.endsWith('.png')).length, figureCount);

  await add(review, [trialOf({ Beta: 5, Placebo: 8 })]);
  await visit(page, 'Checks');
  await click(page, 'Open the result');
  await sees(page, 'This result is outdated.');
});

story('an outside result saves with its defaults, with or without an analysis', async () => {
  const review = await reviewOf(daemon, NETWORK);
  const saveDefaults = async () => {
    const page = await open(review.admin, `/projects/${review.project}/syntheses/new/outside`);
    await click(page, 'Save');
    return page;
  };
  await sees(await saveDefaults(), 'Results table of a form, with 3 studies.');
  await analyse(review, ['Alpha', 'Beta', 'Placebo']);
  await sees(await saveDefaults(), 'Network sheet for netmeta, with 3 studies.');
});

story('Word has every shade of a gradient that was uploaded at 600 dpi', async () => {
  const review = await reviewOf(daemon, NETWORK);
  const gradient = Uint8Array.from({ length: 7200 }, (_, x) => (256 * x) / 7200);
  await withFigure(review, 'Heat map', png(gradient.length, 600, gradient));
  const page = await open(review.admin, `/projects/${review.project}/manuscript`);
  const word = unzipSync(await savedWord(page));
  const images = Object.entries(word).flatMap(([name, bytes]) => (name.endsWith('.png') ? [Buffer.from(bytes)] : []));
  const strip = images.find((image) => image.readUInt32BE(16) > 10 * image.readUInt32BE(20))!;
  const shadeCount = await page.evaluate(
    async (bytes) => {
      const image = await createImageBitmap(new Blob([Uint8Array.from(bytes)]));
      const context = new OffscreenCanvas(image.width, 1).getContext('2d')!;
      context.drawImage(image, 0, -image.height / 2);
      return new Set(context.getImageData(0, 0, image.width, 1).data).size;
    },
    [...strip],
  );
  assert.equal(shadeCount, 256);
});
