// The Manuscript page and its files, for a long review with names in many scripts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { strFromU8, unzipSync } from 'fflate';
import UTIF from 'utif2';
import { figuresOf, type Parts, type Section } from '../../web/src/components/manuscript/model.js';
import { drawnAtOnce } from '../../web/src/components/manuscript/preview.js';
import { body, Screening } from '../http/support/screening.js';
import { analysedReview, type Trial } from './analyses.js';
import { audit, click, MARKUP, sees, visit } from './browser.js';
import { setUpStories, story } from './stories.js';
import { lacks, pandoc, paragraphsOf, pngResolution, savedFile } from './word_file.js';

setUpStories();

const NAMES = ['王小明', 'Παπαδόπουλος', 'Иванова', 'الحسيني', 'כהן', 'शर्मा', 'Nguyễn', '김민준', 'Smith'];
const STUDIES = Number(process.env['MANUSCRIPT_STUDIES'] ?? 36);

function trials(): Record<string, Trial> {
  const entries = Array.from({ length: STUDIES }, (_, at): [string, Trial] => [
    at === 0 ? MARKUP : `${NAMES[at % NAMES.length]}, ${String.fromCharCode(65 + (at % 26))}`,
    { arms: { Ibuprofen: 27 + ((at * 7) % 13), Placebo: 40 }, n: 20 + ((at * 11) % 90) },
  ]);
  return Object.fromEntries(entries);
}

/** From the end of the text, where the outline must still be in view. */
async function jumpOnPhone(page: Page) {
  await page.setViewportSize({ width: 375, height: 720 });
  await page.evaluate('scrollTo(0, document.body.scrollHeight)');
  const outline = page.locator('.manuscript-outline');
  assert.ok((await outline.boundingBox())!.y >= 0);
  await outline.getByRole('link', { name: 'Methods', exact: true }).click();
  const heading = (await page.locator('h3:focus', { hasText: 'Methods' }).boundingBox())!;
  const { y, height } = (await outline.boundingBox())!;
  assert.ok(y + height <= heading.y && heading.y < 200, `the outline ends at ${y + height}, above ${heading.y}`);
}

story('the manuscript leads to its gaps, and downloads with its figures', async () => {
  const { review, page, add } = await analysedReview();
  const scripts: string[] = [];
  page.on('request', (request) => scripts.push(...(/\w+\.js$/.exec(request.url()) ?? [])));
  await add(trials());
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  const reviewer = await review.member('reviewer');
  for (const study of review.studies) await body(screening.decide(reviewer, study, 'include'));
  await visit(page, 'Analyses');
  await click(page, 'Create the forest plot');
  const plot = await savedFile(page, 'Forest plot (PNG)');
  assert.match(plot.name, /Forest plot\.zip$/);
  const first = pngResolution(unzipSync(plot.bytes)['page-1.png']!);
  assert.deepEqual([first.dpi, first.widthMm, first.heightMm <= 220], [450, 190, true]);

  await visit(page, 'Manuscript');
  const outline = page.getByRole('group').filter({ hasText: /^Outline/ });
  await outline.getByRole('link', { name: 'References' }).press('Enter');
  await page.locator('h3:focus', { hasText: 'References' }).waitFor();
  assert.match(page.url(), /\/manuscript$/);
  assert.equal(await page.evaluate('document.documentElement.scrollWidth'), 1366);
  await jumpOnPhone(page);
  await audit(page, 'manuscript');
  await page.locator('.manuscript mark a[href*="/protocol"]').first().press('Enter');
  await page.getByRole('heading', { name: 'Protocol', level: 1 }).waitFor();
  await page.goBack();
  await sees(page, 'Download Word');

  assert.deepEqual(scripts, []);
  const [word] = await Promise.all([savedFile(page, 'Download Word'), sees(page, 'Drawing figure')]);
  const pictures = Object.entries(unzipSync(word.bytes)).filter(([name]) => name.endsWith('.png'));
  assert.deepEqual(new Set(pictures.map(([, png]) => pngResolution(png).dpi)), new Set([300]));
  assert.deepEqual(scripts, ['word.js']);
  assert.equal(word.name, 'Ibuprofen for knee pain - Manuscript.docx');
  const paragraphs = paragraphsOf(word.bytes);
  const text = paragraphs.map((paragraph) => paragraph.text).join('\n');
  const references = paragraphs.filter(({ style }) => style === 'Bibliography');
  for (const name of [...NAMES, MARKUP])
    assert.ok(
      references.some((reference) => reference.text.includes(name)),
      name,
    );
  assert.match(text, /^Figure \d \(continued\)$/m);

  const paper = paragraphsOf((await savedFile(page, 'Paper (Word)')).bytes);
  const supplement = paragraphsOf((await savedFile(page, 'Supplement (Word)')).bytes);
  const captions = (part: typeof paper) => part.flatMap(({ style, text }) => (style === 'Caption' ? text : []));
  assert.equal(captions(paper).length + captions(supplement).length, captions(paragraphs).length);
  assert.ok(captions(paper).every((caption) => /^(Table|Figure) \d/.test(caption)));
  assert.ok(captions(supplement).every((caption) => /^(Table|Figure) S\d/.test(caption)));
  await page.getByText('For your reference manager').press('Enter');
  for (const [part, button] of [
    [paper, 'Download references (RIS)'],
    [supplement, 'Download the supplement’s references (RIS)'],
  ] as const)
    assert.equal(
      strFromU8((await savedFile(page, button)).bytes).match(/^ID {2}- /gm)!.length,
      part.filter(({ style }) => style === 'Bibliography').length,
    );
  const both = unzipSync((await savedFile(page, 'Both (Markdown)')).bytes);
  const inBoth = (strFromU8(both['paper.md']!) + strFromU8(both['supplement.md']!)).match(/figures\/[\w-]+\.svg/g)!;
  assert.deepEqual(Object.keys(both).sort(), [...inBoth, 'paper.md', 'supplement.md'].sort());
  await page.locator('.manuscript').first().getByRole('link', { name: 'Table S1' }).first().press('Enter');
  await page.locator('.manuscript').last().locator(':focus', { hasText: 'Table S1' }).waitFor();

  const markdown = unzipSync((await savedFile(page, 'Download Markdown')).bytes);
  const linked = strFromU8(markdown['manuscript.md']!).match(/figures\/[\w-]+\.svg/g)!;
  assert.deepEqual(Object.keys(markdown).sort(), [...linked, 'manuscript.md'].sort());
  if (!lacks('pandoc')) {
    assert.ok(pandoc('docx', 'plain', word.bytes).includes(MARKUP));
    assert.ok(pandoc('markdown', 'plain', markdown['manuscript.md']!).includes(MARKUP));
  }

  const tiffs = Object.values(unzipSync((await savedFile(page, 'Figures (TIFF)')).bytes));
  assert.equal(tiffs.length, linked.length);
  const tiff = tiffs[0]!.slice().buffer;
  const image = UTIF.decode(tiff)[0]!;
  UTIF.decodeImage(tiff, image);
  assert.deepEqual([image['t282'], image['t283'], image['t296']], [[[450, 1]], [[450, 1]], [2]]);
  assert.ok(image.data.includes(0) && image.data[0] === 255, 'black on white');

  await visit(page, 'Exports');
  const everything = unzipSync((await savedFile(page, 'Download everything')).bytes);
  assert.deepEqual(paragraphsOf(everything['manuscript/manuscript.docx']!), paragraphs);
  assert.deepEqual(paragraphsOf(everything['submission/paper.docx']!), paper);
  assert.equal(pngResolution(everything['prisma.png']!).dpi, 450);
});

story('long figures and tables are drawn when they are asked for', async () => {
  const { review, page, add } = await analysedReview();
  await add({ Lund: {}, Berg: { arms: { Ibuprofen: 33, Placebo: 40 } } });
  await visit(page, 'Analyses');
  await click(page, 'Create the forest plot');
  await page.locator('.plot').waitFor();
  const parts: Parts = await body(review.admin.get(`${review.path}/exports/manuscript-parts.json`));
  const forest = figuresOf(parts.paper.sections).find(({ id }) => id.startsWith('forest'))!;
  Object.assign(forest, { label: 'Figure 9', pages: Array(4).fill(forest.pages[0]) });
  const table = parts.supplement.sections.flatMap(({ blocks }) => blocks.flatMap(({ table }) => table ?? []))[0]!;
  Object.assign(table, { label: 'Table S99', rows: Array(101).fill(table.rows[0]) });
  await page.route('**/manuscript-parts.json*', (route) => route.fulfill({ json: parts }));

  await visit(page, 'Manuscript');
  await sees(page, 'Paper (Word)');
  const figure = page.locator('figure', { hasText: 'Figure 9.' });
  const rows = page.locator('figure', { hasText: 'Table S99.' }).locator('tbody tr');
  await page.locator('.manuscript img').first().waitFor();
  assert.deepEqual([await figure.locator('img').count(), await rows.count()], [0, 10]);
  await click(page, 'Show Figure 9 (4 pages)');
  await figure.getByAltText('Page 4 of 4.').waitFor();
  await click(page, 'Show all 101 rows of Table S99');
  await rows.nth(100).waitFor();
});

test('many short figures are drawn only up to twenty pages', () => {
  const blocks = [34, ...Array(12).fill(2)].map((length, id) => ({ figure: { id, pages: Array(length) } }));
  const drawn = [...drawnAtOnce([{ blocks } as unknown as Section])];
  assert.deepEqual(
    drawn.map(({ id }) => id),
    [1, 2, 3, 4, 5, 6, 7, 8, 9, 10],
  );
});

story('an analysis that is given another role moves to the supplement', async () => {
  const { page, add } = await analysedReview();
  await add({ Lund: {}, Berg: { arms: { Ibuprofen: 33, Placebo: 40 } } });
  await visit(page, 'Analyses');
  await click(page, 'Create the forest plot');
  await page.getByRole('link', { name: 'Copy', exact: true }).click();
  await click(page, 'Save and show the plot');
  await page.getByLabel('Role in the paper').selectOption('Sensitivity analysis');
  await page.getByRole('group', { name: 'Analyses' }).getByText('Sensitivity analysis').waitFor();

  await visit(page, 'Manuscript');
  const [paper, supplement] = [page.locator('.manuscript').first(), page.locator('.manuscript').last()];
  await paper.getByRole('heading', { name: 'Sensitivity analyses' }).waitFor();
  assert.equal(await paper.getByText('Forest plot of analysis').count(), 1);
  assert.equal(await supplement.getByText('Forest plot of analysis 2').count(), 1);
});
