// What is selected on one page, as a passage whose numbers can be read.
import type { PDFPageProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { readable } from '../../rules/printed/excerpt';
import { widened, type Span } from '../../rules/printed/tokens';
import { mayLackSign, showsMinus, stripAround } from './drawn-minus';
import { excerptOf } from './headings';
import type { PageText } from './page-text';
import type { PageFonts, PaperText } from './paper-text';
import type { Passage, Rectangle } from './passage';
import { printedPage, type PrintedPage, type StoredPage } from './printed-numbers';
import { rotated } from './rectangles';
import { endOf } from './runs';

/** Pixels for each point of the page. */
const SCALE = 4;
// In points.
const PICTURE = { marginX: 30, marginY: 10, maxWidth: 600, maxHeight: 200 };
const STRIPS = { marginX: 1, marginY: 1, maxWidth: 1000, maxHeight: 1000 };

const analysed = new WeakMap<StoredPage, { fonts?: PageFonts; printed: PrintedPage }>();

function analyse(stored: StoredPage, fonts: PageFonts | undefined): PrintedPage {
  const known = analysed.get(stored);
  if (known && known.fonts === fonts) return known.printed;
  const printed = printedPage(stored, fonts?.fontAt ?? (() => undefined), fonts?.dropped);
  analysed.set(stored, { fonts, printed });
  return printed;
}

function inPixels(page: PDFPageProxy, rectangle: Rectangle, rotation: number): Rectangle {
  const size = page.getViewport({ scale: SCALE, rotation });
  const [x, y, width, height] = rotated(rectangle, rotation);
  return [x * size.width, y * size.height, width * size.width, height * size.height];
}

/** Draws the page around `areas` again, since the viewer's canvas is too coarse to tell signs apart. */
async function draw(page: PDFPageProxy, areas: Rectangle[], rotation: number, frame: typeof PICTURE) {
  const left = Math.min(...areas.map(([x]) => x)) - frame.marginX * SCALE;
  const top = Math.min(...areas.map(([, y]) => y)) - frame.marginY * SCALE;
  const right = Math.max(...areas.map(([x, , width]) => x + width)) + frame.marginX * SCALE;
  const bottom = Math.max(...areas.map(([, y, , height]) => y + height)) + frame.marginY * SCALE;
  const canvas = document.createElement('canvas');
  canvas.width = Math.min(right - left, frame.maxWidth * SCALE);
  canvas.height = Math.min(bottom - top, frame.maxHeight * SCALE);
  const viewport = page.getViewport({ scale: SCALE, rotation, offsetX: -left, offsetY: -top });
  await page.render({ canvas, viewport }).promise;
  const places = areas.map(([x, y, width, height]): Rectangle => [x - left, y - top, width, height]);
  return { context: canvas.getContext('2d')!, places };
}

async function pictureOf(page: PDFPageProxy, rectangles: Rectangle[], rotation: number): Promise<string> {
  const marks = rectangles.map((rectangle) => inPixels(page, rectangle, rotation));
  const { context, places } = await draw(page, marks, rotation, PICTURE);
  Object.assign(context, { fillStyle: '#fff3b0', globalCompositeOperation: 'multiply' });
  for (const place of places) context.fillRect(...place);
  return context.canvas.toDataURL();
}

/** The first character of a number: its offset in the stored text, and its place on the page. */
type Lead = { at: number; box: Rectangle };

const leadsIn = (pageText: PageText, start: number, end: number): Lead[] =>
  [...pageText.text.slice(start, end).matchAll(/(?<![\d.·])[.·]?\d/g)]
    .map(({ index }) => start + index)
    .flatMap((at) => pageText.rectangles(at, at + 1).map((box) => ({ at, box })));

/** Those that follow a stroke. Any may, if the page cannot be drawn there. */
async function afterStroke(page: PDFPageProxy, leads: Lead[], rotation: number): Promise<Lead[]> {
  if (leads.length === 0) return [];
  try {
    const strips = leads.map(({ box }) => stripAround(inPixels(page, box, rotation)));
    const { context, places } = await draw(page, strips, rotation, STRIPS);
    const isCut = ([x, y, width, height]: Rectangle) =>
      x + width > context.canvas.width || y + height > context.canvas.height;
    return leads.filter((_, at) => isCut(places[at]!) || showsMinus(context.getImageData(...places[at]!)));
  } catch {
    return leads;
  }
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
  const storedStart = printed.offsets.findIndex((offset) => offset > start) - 1;
  const storedEnd = printed.offsets.findIndex((offset) => offset >= end);
  const rectangles = pageText.rectangles(storedStart, storedEnd);
  const leads = leadsIn(pageText, storedStart, storedEnd);
  if (/\d/.test(printed.text.slice(start, end))) void paper.inspect(page);
  const upright = (360 - (stored.runs.find((run) => endOf(run) > span.start)?.angle ?? 0)) % 360;

  async function read() {
    await paper.inspect(page);
    const known = current();
    const unsigned = leads.filter(({ at }) => mayLackSign(known, known.offsets[at + 1]! - 1));
    const doubtful = await afterStroke(pdfPage, unsigned, upright);
    const fonts = paper.fontsOn(page, stored.text);
    const dropped = new Map(fonts?.dropped);
    // The next stroke may be a speck or part of a figure, so a reply holds for one place only.
    for (const { at } of doubtful) dropped.set(at, { id: `stroke ${page}:${at}`, stored: ' ' });
    const whole = doubtful.length > 0 ? printedPage(stored, (at) => fonts?.fontAt(at), dropped) : known;
    return excerptOf(whole, page, selectionIn(whole), paper.conventions);
  }

  return {
    page,
    // Words keep their punctuation, for a quote.
    text: readable(printed.text.slice(start, end)).replace(/^(\P{L}*\d[)\]]?)[.,;]$/u, '$1'),
    rectangles,
    source: {
      stored: stored.text.slice(span.start, span.end),
      read,
      picture: () => pictureOf(pdfPage, rectangles, upright),
    },
  };
}
