// A PDF's sentences, and where each is printed. No page needs to be shown for that.
import type { PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { sentencesOf, type Sentence } from '../../rules/sentences';
import type { Rectangle } from './passage';
import { enclosing, joinLines, withinPage } from './rectangles';

export type Prose = {
  sentences: Sentence[];
  /** The pages after these were not read. */
  pageCount: number;
  rectanglesOf: (sentence: Sentence) => Rectangle[];
};

const MAX_PAGES = 100;
// In font sizes, from the baseline.
const [ASCENT, DESCENT] = [0.85, -0.25];

/** `boxOf` takes shares of the run's width. */
type Run = { start: number; text: string; font: string; boxOf: (from: number, to: number) => Rectangle };

async function readPage(pdf: PDFDocumentProxy, number: number): Promise<{ text: string; runs: Run[] }> {
  const page = await pdf.getPage(number);
  const { items, styles } = await page.getTextContent({ disableNormalization: true });
  const viewport = page.getViewport({ scale: 1, rotation: 0 });
  const runs: Run[] = [];
  let text = '';
  for (const item of items) {
    if (!('str' in item)) continue;
    const [a, b, c, d, x, y] = item.transform as [number, number, number, number, number, number];
    const length = item.width / (Math.hypot(a, b) || 1);
    const corner = (share: number, rise: number): Rectangle => {
      const along = share * length;
      const [left, top] = viewport.convertToViewportPoint(x + along * a + rise * c, y + along * b + rise * d);
      return [left / viewport.width, top / viewport.height, 0, 0];
    };
    const boxOf: Run['boxOf'] = (from, to) => enclosing([corner(from, ASCENT), corner(to, DESCENT)]);
    const font = styles[item.fontName]?.fontFamily ?? 'serif';
    if (item.str.trim()) runs.push({ start: text.length, text: item.str, font, boxOf });
    text += item.str + (item.hasEOL ? '\n' : '');
  }
  return { text, runs };
}

/** A PDF gives only the width of a whole run. Within it, letters are measured in a similar font, as pdf.js does. */
function boxWithin(run: Run, { start, end }: Sentence): Rectangle {
  const context = document.createElement('canvas').getContext('2d')!;
  context.font = `100px ${run.font}`;
  const widthTo = (offset: number) => context.measureText(run.text.slice(0, Math.max(offset - run.start, 0))).width;
  const width = widthTo(Infinity) || 1;
  return run.boxOf(widthTo(start) / width, widthTo(end) / width);
}

/** Never rejects: a damaged page has no text. */
export async function proseOf(pdf: PDFDocumentProxy): Promise<Prose> {
  const pages: Awaited<ReturnType<typeof readPage>>[] = [];
  for (let number = 1; number <= Math.min(pdf.numPages, MAX_PAGES); number++)
    pages.push(await readPage(pdf, number).catch(() => ({ text: '', runs: [] })));
  return {
    sentences: sentencesOf(pages.map(({ text }) => text)),
    pageCount: pages.length,
    rectanglesOf(sentence) {
      const runs = pages[sentence.page - 1]!.runs.filter(
        ({ start, text }) => start < sentence.end && start + text.length > sentence.start,
      );
      return joinLines(runs.map((run) => boxWithin(run, sentence)))
        .map(withinPage)
        .filter(([, , width, height]) => width > 0 && height > 0);
    },
  };
}
