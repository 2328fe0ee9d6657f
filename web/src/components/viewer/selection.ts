// What is selected on one page, as a passage whose numbers can be read.
import type { PDFPageProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { readable } from '../../rules/printed/excerpt';
import { widened, type Span } from '../../rules/printed/tokens';
import { excerptOf } from './headings';
import type { PageText } from './page-text';
import type { PageFonts, PaperText } from './paper-text';
import type { Passage, Rectangle } from './passage';
import { printedPage, type PrintedPage, type StoredPage } from './printed-numbers';
import { rotated } from './rectangles';
import { endOf } from './runs';

// In points of the page, and pixels for each.
const PICTURE = { marginX: 30, marginY: 10, maxWidth: 600, maxHeight: 200, scale: 4 };

const analysed = new WeakMap<StoredPage, { fonts?: PageFonts; printed: PrintedPage }>();

function analyse(stored: StoredPage, fonts: PageFonts | undefined): PrintedPage {
  const known = analysed.get(stored);
  if (known && known.fonts === fonts) return known.printed;
  const printed = printedPage(stored, fonts?.fontAt ?? (() => undefined), fonts?.dropped);
  analysed.set(stored, { fonts, printed });
  return printed;
}

/** Drawn again, since the viewer's canvas is too coarse to tell signs apart. */
async function pictureOf(page: PDFPageProxy, rectangles: Rectangle[], rotation: number): Promise<string> {
  const { marginX, marginY, maxWidth, maxHeight, scale } = PICTURE;
  const size = page.getViewport({ scale, rotation });
  const marks = rectangles
    .map((rectangle) => rotated(rectangle, rotation))
    .map(
      ([x, y, width, height]) => new DOMRect(x * size.width, y * size.height, width * size.width, height * size.height),
    );
  const left = Math.min(...marks.map((mark) => mark.left)) - marginX * scale;
  const top = Math.min(...marks.map((mark) => mark.top)) - marginY * scale;
  const canvas = document.createElement('canvas');
  canvas.width = Math.min(Math.max(...marks.map((mark) => mark.right)) + marginX * scale - left, maxWidth * scale);
  canvas.height = Math.min(Math.max(...marks.map((mark) => mark.bottom)) + marginY * scale - top, maxHeight * scale);
  await page.render({ canvas, viewport: page.getViewport({ scale, rotation, offsetX: -left, offsetY: -top }) }).promise;
  const context = canvas.getContext('2d')!;
  Object.assign(context, { fillStyle: '#fff3b0', globalCompositeOperation: 'multiply' });
  for (const { x, y, width, height } of marks) context.fillRect(x - left, y - top, width, height);
  return canvas.toDataURL();
}

/** `span` has offsets into the stored text. The passage has whole numbers, and keeps its line breaks. */
export function passageAt(
  paper: PaperText,
  pdfPage: PDFPageProxy,
  pageText: PageText,
  span: Span,
): Omit<Passage, 'sha256'> {
  const { stored } = pageText;
  const page = pdfPage.pageNumber;
  const current = () => analyse(stored, paper.fontsOn(page, stored.text));
  const selectionIn = ({ offsets }: PrintedPage) => ({ start: offsets[span.start]!, end: offsets[span.end]! });
  const printed = current();
  const { start, end } = widened(printed.tokens, selectionIn(printed));
  const rectangles = pageText.rectangles(
    printed.offsets.findIndex((offset) => offset > start) - 1,
    printed.offsets.findIndex((offset) => offset >= end),
  );
  if (/\d/.test(printed.text.slice(start, end))) void paper.inspect(page);
  const upright = (360 - (stored.runs.find((run) => endOf(run) > span.start)?.angle ?? 0)) % 360;
  return {
    page,
    // Words keep their punctuation, for a quote.
    text: readable(printed.text.slice(start, end)).replace(/^(\P{L}*\d[)\]]?)[.,;]$/u, '$1'),
    rectangles,
    source: {
      stored: stored.text.slice(span.start, span.end),
      read: () => paper.inspect(page).then(() => excerptOf(current(), page, selectionIn(current()), paper.conventions)),
      picture: () => pictureOf(pdfPage, rectangles, upright),
    },
  };
}
