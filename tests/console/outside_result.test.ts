// Results that are typed or dropped on a script's page, without R. full/own_script.test.ts runs a script.
import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { Folder } from '../analysis/script_folder.js';
import { add, reviewOf } from '../http/support/outcome-form.js';
import { analyse, NETWORK, outsideResult, png, trialOf, withFigure } from '../http/support/outside.js';
import { audit, boxOf, click, MARKUP, sees, visit } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { paragraphsOf, savedFile, savedWord } from './word_file.js';

setUpStories();

async function typeResult(page: Page, estimate: string) {
  await page.getByRole('textbox', { name: 'Measure' }).fill('Odds ratio');
  await page.getByRole('textbox', { name: 'Estimate' }).fill(estimate);
  await click(page, 'Save the result');
}

story('a typed result with its figure gets a row, reaches Word, and is outdated until it is marked', async () => {
  const review = await reviewOf(daemon, NETWORK);
  await analyse(review, ['Alpha', 'Beta', 'Placebo']);
  const page = await open(review.admin, `/projects/${review.project}/syntheses/new/script`);
  await page.getByRole('combobox', { name: /^Begin with/ }).selectOption('network');
  await page.getByRole('textbox', { name: /^Name/ }).fill('The network');
  await click(page, 'Save');
  assert.ok(unzipSync((await savedFile(page, 'Download the folder')).bytes)['data/network.csv']);
  await add(review, [trialOf({ Beta: 5, Placebo: 8 })]);
  await page.reload();

  await click(page, 'Type a result instead');
  const figure = page.getByRole('dialog').locator('input[type=file]');
  await figure.setInputFiles({ name: 'graph.png', mimeType: 'image/png', buffer: Buffer.from('%PDF-1.7') });
  await typeResult(page, '0.550');
  await sees(page, /not a PNG or JPEG file/);
  await audit(page, 'script-typed');
  await figure.setInputFiles({
    name: 'graph.jpg',
    mimeType: 'image/jpeg',
    buffer: await page.screenshot({ type: 'jpeg' }),
  });
  await click(page, 'Save the result');
  // It is of the folder that was downloaded, which lacked the new study.
  await sees(page, 'Outdated: one study has changed since the result was computed');
  await click(page, 'Mark as up to date');
  await sees(page, 'Up to date · 1 value');
  await click(page, 'Write a caption');
  await page.getByRole('textbox', { name: /^Caption/ }).fill(`The graph ${MARKUP}`);
  await click(page, 'Save the caption');
  await page.getByRole('img', { name: `The graph ${MARKUP}` }).waitFor();
  await audit(page, 'script-typed-result');

  await visit(page, 'Summary of findings');
  await click(page, 'New table');
  await page.getByRole('combobox', { name: 'Analysis' }).selectOption({ label: 'The network' });
  await page.getByRole('combobox', { name: 'Value' }).selectOption('The network');
  await page.getByRole('textbox', { name: 'What the studies found' }).fill('Beta may reduce deaths');
  await click(page, 'Save the outcome');
  await sees(page.getByRole('table'), '0.550');

  await visit(page, 'Manuscript');
  const word = await savedWord(page);
  const text = paragraphsOf(word).map((paragraph) => paragraph.text);
  assert.ok(text.some((line) => /^Figure \d\. /.test(line) && line.includes(`The graph ${MARKUP}`)));
  const figureCount = text.filter((line) => /^Figure \d\. /.test(line)).length;
  assert.equal(Object.keys(unzipSync(word)).filter((name) => name.endsWith('.png')).length, figureCount);

  await add(review, [trialOf({ Beta: 6, Placebo: 8 })]);
  await visit(page, 'Checks');
  await click(page, 'Open the result');
  await sees(page, 'Outdated: one study has changed');
});

story(
  'an outside result of an earlier release is edited and marked, and keeps its figure when it is typed again',
  async () => {
    const review = await reviewOf(daemon, NETWORK);
    const id = await withFigure(review, 'Heat map', png(40, 40));
    await add(review, [trialOf({ Beta: 5, Placebo: 8 })]);
    const page = await open(review.admin, `/projects/${review.project}/syntheses/${id}`);
    await click(page, 'Mark as up to date');
    await sees(page, 'Up to date · 1 figure');
    await click(page, 'Edit the typed result › Save the result');
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    await click(page, 'Your text and method');
    await page.getByRole('textbox', { name: /^Method/ }).fill('We used Stata.');
    await click(page, 'Save the text');
    await sees(page, /^Saved$/);
    assert.equal((await outsideResult(review, id)).synthesis.definition.outside!.method, 'We used Stata.');

    await click(page, 'Edit the typed result › Add a value');
    await page.getByRole('textbox', { name: 'What it is' }).fill('Death');
    await typeResult(page, '0.5');
    await sees(page, 'Up to date · 1 value');
    const { synthesis, script } = await outsideResult(review, id);
    assert.equal(synthesis.definition.script!.method, 'We used Stata.');
    assert.deepEqual(
      script!.figures.map(({ place, caption }) => [place, caption]),
      [['paper', 'Heat map']],
    );
  },
);

story('a folder that is no run is refused, and a bad file is named', async () => {
  const review = await reviewOf(daemon, NETWORK);
  const page = await open(review.admin, `/projects/${review.project}/syntheses/new/script`);
  await click(page, 'Save');
  const folder = Folder.unzipped((await savedFile(page, 'Download the folder')).bytes);
  const choose = () => page.locator('.output-drop input').setInputFiles(folder.path);
  await choose();
  await sees(page, 'This folder has no copy of the data');
  folder.write('output/read/results.csv', folder.read('data/results.csv'));
  folder.write('output/values.csv', 'term,estimate\nA,1\nA,2\n');
  await choose();
  await sees(page.getByRole('alert'), /values\.csv.*line 3/);
  folder.write('output/values.csv', 'term,estimate\nA,1\n');
  folder.write('output/.DS_Store', 'of macOS');
  const { x, y } = await boxOf(page.locator('.output-drop'));
  const devTools = await page.context().newCDPSession(page);
  const data = { items: [], files: [`${folder.path}/output`], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await devTools.send('Input.dispatchDragEvent', { type, x: x + 20, y: y + 20, data });
  await click(page, 'Add the run');
  await sees(page, 'Up to date · 1 value');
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
