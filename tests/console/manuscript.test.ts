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
import { filesIn, lacks, pandoc, paragraphsOf, pngResolution, savedFile, savedWord } from './word_file.js';

setUpStories();

const NAMES = ['王小明', 'Παπαδόπουλος', 'Иванова', 'الحسيني', 'כהן', 'शर्मा', 'Nguyễn', '김민준', 'Smith'];
const STUDIES = Number(process.env['MANUSCRIPT_STUDIES'] ?? 56); // more than one page of a forest plot holds

function trials(): Record<string, Trial> {
  const entries = Array.from({ length: STUDIES }, (_, at): [string, Trial] => [
    at === 0 ? MARKUP : `${NAMES[at % NAMES.length]}, ${String.fromCharCode(65 + (at % 26))}`,
    { arms: { Ibuprofen: 27 + ((at * 7) % 13), Placebo: 40 }, n: 20 + ((at * 11) % 90) },
  ]);
  return Object.fromEntries(entries);
}

async function showSection(page: Page, part: RegExp, title: string | RegExp) {
  const outline = page.getByRole('group', { name: 'Outline' });
  const folded = outline.getByRole('button', { name: part });
  if ((await folded.getAttribute('aria-expanded')) === 'false') await folded.click();
  await outline.getByRole('link', { name: title }).first().click();
  await page.locator('.manuscript :is(h2, h3, h4):focus').filter({ hasText: title }).waitFor();
}

const show = (page: Page, { id }: Section) => page.goto(`${page.url().split('?')[0]}?section=${id}`);
const hasItem = (id: string) => (section: Section) =>
  section.blocks.some(({ table, figure }) => (table ?? figure)?.id === id);

story('the manuscript leads to its gaps, and downloads with its figures', async () => {
  const { review, page, add } = await analysedReview();
  const scripts: string[] = [];
  page.on('request', (request) => {
    if (request.resourceType() === 'script') scripts.push(...(/(?:word|tiff)(?=-\w+\.js$)/.exec(request.url()) ?? []));
  });
  await add(trials());
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  const reviewer = await review.member('reviewer');
  for (const study of review.studies) await body(screening.decide(reviewer, study, 'include'));
  await visit(page, 'Analyses');
  await click(page, 'Create the forest plot');
  const plot = await savedFile(page, 'Download › Forest plot PNG');
  assert.match(plot.name, /Forest plot\.zip$/);
  const first = pngResolution(unzipSync(plot.bytes)['page-1.png']!);
  assert.deepEqual([first.dpi, first.widthMm, first.heightMm <= 220], [450, 190, true]);

  await visit(page, 'Manuscript');
  await page.getByRole('link', { name: 'References', exact: true }).press('Enter');
  await page.locator('h2:focus', { hasText: 'References' }).waitFor();
  assert.equal(await page.locator('.manuscript h2').count(), 1);
  await page.setViewportSize({ width: 375, height: 720 });
  await click(page, 'Menu');
  await showSection(page, /^Results/, 'Characteristics of the studies');
  assert.equal(await page.locator('.side').isVisible(), false);
  await audit(page, 'manuscript');
  await click(page, 'Next gap');
  await page.locator('.manuscript mark').first().waitFor();
  await showSection(page, /^Methods/, 'Software');
  assert.deepEqual((await page.locator('.manuscript :is(h2, h3)').allInnerTexts()).slice(0, 3), [
    'Methods',
    'Review question',
    'Eligibility criteria',
  ]);
  await page.evaluate('scrollTo(0, 0)');
  await page.locator('.side [aria-current=page]', { hasText: 'Review question' }).waitFor();
  await page.locator('.manuscript mark a[href*="/protocol"]').first().press('Enter');
  await page.getByRole('heading', { name: 'Protocol', level: 1 }).waitFor();
  await page.goBack();
  await sees(page.locator('.manuscript'), 'Review question');

  assert.deepEqual(scripts, []);
  // The progress can come and go between two polls, so the page itself watches for it.
  const progress = await page.evaluateHandle(() => {
    const seen = { isShown: false };
    const look = () => (seen.isShown ||= document.body.textContent.includes('Drawing figure'));
    new MutationObserver(look).observe(document.body, { subtree: true, childList: true, characterData: true });
    return seen;
  });
  const saved = await savedFile(page, 'Download › Paper Word');
  assert.ok(await progress.evaluate(({ isShown }) => isShown));
  const everything = (await savedFile(page, 'Download › Everything ZIP')).bytes;
  const markdown = filesIn(everything, 'manuscript');
  const word = { bytes: markdown['manuscript.docx']! };
  const pictures = Object.entries(unzipSync(word.bytes)).filter(([name]) => name.endsWith('.png'));
  assert.deepEqual(new Set(pictures.map(([, png]) => pngResolution(png).dpi)), new Set([300]));
  assert.deepEqual(scripts, ['word']);
  assert.equal(saved.name, 'Ibuprofen for knee pain - Paper.docx');
  const paragraphs = paragraphsOf(word.bytes);
  const text = paragraphs.map((paragraph) => paragraph.text).join('\n');
  const references = paragraphs.filter(({ style }) => style === 'Bibliography');
  for (const name of [...NAMES, MARKUP])
    assert.ok(
      references.some((reference) => reference.text.includes(name)),
      name,
    );
  assert.match(text, /^Figure \d \(continued\)$/m);

  const paper = paragraphsOf(saved.bytes);
  const supplement = paragraphsOf(await savedWord(page, 'Supplement'));
  const captions = (part: typeof paper) => part.flatMap(({ style, text }) => (style === 'Caption' ? text : []));
  assert.equal(captions(paper).length + captions(supplement).length, captions(paragraphs).length);
  assert.ok(captions(paper).every((caption) => /^(Table|Figure) \d/.test(caption)));
  assert.ok(captions(supplement).every((caption) => /^(Table|Figure) S\d/.test(caption)));
  for (const [part, button] of [
    [paper, 'Download › References RIS'],
    [supplement, 'Download › References of the supplement RIS'],
  ] as const)
    assert.equal(
      strFromU8((await savedFile(page, button)).bytes).match(/^ID {2}- /gm)!.length,
      part.filter(({ style }) => style === 'Bibliography').length,
    );
  const both = filesIn(everything, 'submission');
  const figuresIn = (files: object) =>
    Object.keys(files)
      .filter((name) => name.endsWith('.svg'))
      .sort();
  const inBoth = (strFromU8(both['paper.md']!) + strFromU8(both['supplement.md']!)).match(/figures\/[\w-]+\.svg/g)!;
  assert.deepEqual(figuresIn(both), inBoth.sort());
  const parts: Parts = await body(review.admin.get(`${review.path}/exports/manuscript-parts.json`));
  await show(
    page,
    parts.paper.sections.find(({ blocks }) => JSON.stringify(blocks).includes('Table S1'))!,
  );
  await page.locator('.manuscript').getByRole('link', { name: 'Table S1' }).first().press('Enter');
  await page.locator('.manuscript figure:focus', { hasText: 'Table S1' }).waitFor();

  const linked = strFromU8(markdown['manuscript.md']!).match(/figures\/[\w-]+\.svg/g)!;
  assert.deepEqual(figuresIn(markdown), linked.sort());
  if (!lacks('pandoc')) {
    assert.ok(pandoc('docx', 'plain', word.bytes).includes(MARKUP));
    assert.ok(pandoc('markdown', 'plain', markdown['manuscript.md']!).includes(MARKUP));
  }

  const tiffs = Object.values(unzipSync((await savedFile(page, 'Download › Figures TIFF')).bytes));
  assert.equal(tiffs.length, linked.length);
  const tiff = tiffs[0]!.slice().buffer;
  const image = UTIF.decode(tiff)[0]!;
  UTIF.decodeImage(tiff, image);
  assert.deepEqual([image['t282'], image['t283'], image['t296']], [[[450, 1]], [[450, 1]], [2]]);
  assert.ok(image.data.includes(0) && image.data[0] === 255, 'black on white');

  assert.deepEqual(paragraphsOf(both['paper.docx']!), paper);
  assert.equal(pngResolution(unzipSync(everything)['prisma.png']!).dpi, 450);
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
  await page.locator('.manuscript').waitFor();
  await show(page, parts.paper.sections.find(hasItem(forest.id))!);
  const figure = page.locator('figure', { hasText: 'Figure 9.' });
  await figure.waitFor();
  assert.equal(await figure.locator('img').count(), 0);
  await click(page, 'Show Figure 9 (4 pages)');
  await figure.getByAltText('Page 4 of 4.').waitFor();
  await show(page, parts.supplement.sections.find(hasItem(table.id))!);
  const rows = page.locator('figure', { hasText: 'Table S99.' }).locator('tbody tr');
  await rows.first().waitFor();
  assert.equal(await rows.count(), 10);
  await click(page, 'Show all 101 rows of Table S99');
  await rows.nth(100).waitFor();
});

story('the drawings are read once, when a figure or a download first needs them', async () => {
  const { page, add } = await analysedReview();
  await add({ Lund: {}, Berg: { arms: { Ibuprofen: 33, Placebo: 40 } } });
  await visit(page, 'Analyses');
  await click(page, 'Create the forest plot');
  await page.locator('.plot').waitFor();
  const queries: string[] = [];
  page.on('request', (request) => {
    const { pathname, search } = new URL(request.url());
    if (pathname.endsWith('/manuscript-parts.json')) queries.push(search);
  });
  const TEXT = '?withFigures=false';

  await visit(page, 'Manuscript');
  await page.locator('.manuscript').waitFor();
  assert.deepEqual(queries.splice(0), [TEXT]);
  await showSection(page, /^Results/, /^Analysis 1/);
  await page.locator('figure', { hasText: 'Forest plot' }).locator('img').first().waitFor();
  assert.deepEqual(queries.splice(0), ['']);

  await page.reload();
  await page.locator('.manuscript img').first().waitFor();
  assert.deepEqual(queries.splice(0), [''], 'a link to a section');

  await page.goto(page.url().split('?')[0]!);
  await page.reload();
  await page.locator('.manuscript').waitFor();
  const word = unzipSync((await savedFile(page, 'Download › Paper Word')).bytes);
  assert.ok(Object.keys(word).some((name) => name.endsWith('.png')));
  await savedFile(page, 'Download › Supplement Word');
  assert.deepEqual(queries, [TEXT, ''], 'both files are of one cut');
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
  await click(page, 'More › Copy');
  await click(page, 'Save and show the plot');
  await page.getByLabel('Role in the paper').selectOption('Sensitivity analysis');
  await page.getByRole('group', { name: 'Analyses' }).getByText('Sensitivity analysis').waitFor();

  await visit(page, 'Manuscript');
  await showSection(page, /^Results/, /^Analysis 1/);
  await sees(page, 'Forest plot of analysis 1');
  assert.equal(await page.getByRole('link', { name: /^Analysis 2/ }).count(), 0);
  await showSection(page, /^Supplement/, /Analysis 2/);
  await sees(page, 'Forest plot of analysis 2');
});
