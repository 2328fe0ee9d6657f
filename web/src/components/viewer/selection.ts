// What is selected on one page, as a passage whose numbers can be read.
import type { PDFPageProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { readable } from '../../rules/printed/excerpt';
import { widened, type Span } from '../../rules/printed/tokens';
import { followsDash, mayLackSign, showsMinus, showsStrayInk, stripAround } from './drawn-minus';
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

/** In heights of a digit's box. Within a run, the places of characters are no more exact than this. */
const MIN_BLANK = 0.4;

const analysed = new WeakMap<StoredPage, { fonts?: PageFonts; printed: PrintedPage }>();

function analyse(stored: StoredPage, fonts: PageFonts | undefined): PrintedPage {
  const known = analysed.get(stored);
  if (known && known.fonts === fonts) return known.printed;
  const printed = printedPage(stored, fonts?.fontAt ?? (() => undefined), fonts?.dropped);
  analysed.set(stored, { fonts, printed });
  return printed;
}

export function inPixels(page: PDFPageProxy, rectangle: Rectangle, rotation: number): Rectangle {
  const size = page.getViewport({ scale: SCALE, rotation });
  const [x, y, width, height] = rotated(rectangle, rotation);
  return [x * size.width, y * size.height, width * size.width, height * size.height];
}

/** Draws the page around `areas` again, since the viewer's canvas is too coarse to tell signs apart. */
export async function draw(page: PDFPageProxy, areas: Rectangle[], rotation: number, frame: typeof PICTURE) {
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

export async function pictureOf(page: PDFPageProxy, rectangles: Rectangle[], rotation: number): Promise<string> {
  const marks = rectangles.map((rectangle) => inPixels(page, rectangle, rotation));
  const { context, places } = await draw(page, marks, rotation, PICTURE);
  Object.assign(context, { fillStyle: '#fff3b0', globalCompositeOperation: 'multiply' });
  for (const place of places) context.fillRect(...place);
  return context.canvas.toDataURL();
}

/** The first character of a number: its offset in the stored text, its place on the page and that of the character before it. */
type Lead = { at: number; box: Rectangle; previous?: Rectangle };

/** The offset of the character to the left of `at`. A wrapped label's first line is stored well before its row's numbers. */
function previousOf({ text, runs }: StoredPage, at: number): number | undefined {
  const own = runs.find((run) => endOf(run) > at);
  if (!own) return undefined;
  if (own.start < at) return text.slice(0, at).trimEnd().length - 1;
  const [nearest] = runs
    .filter(
      (run) => run.angle === own.angle && run.left < own.left && Math.abs(run.baseline - own.baseline) < 0.8 * own.size,
    )
    .sort((a, b) => b.right - a.right);
  return nearest && endOf(nearest) - 1;
}

function leadsIn(pageText: PageText, start: number, end: number): Lead[] {
  const { stored } = pageText;
  return [...stored.text.slice(start, end).matchAll(/(?<![\d.·])[.·]?\d/g)].flatMap(({ index }) => {
    const at = start + index;
    const before = previousOf(stored, at);
    const [previous] = before === undefined ? [] : pageText.rectangles(before, before + 1);
    return pageText.rectangles(at, at + 1).map((box) => ({ at, box, previous }));
  });
}

/** From the previous character to the number, in heights of its box. */
const blankBefore = ([x, , , size]: Rectangle, previous?: Rectangle): number =>
  previous ? (x - previous[0] - previous[2]) / size : Infinity;

/** Those that follow ink which the text lacks. Any may, if the page cannot be drawn there. */
async function afterStroke(
  page: PDFPageProxy,
  leads: (Lead & { hasDash: boolean })[],
  rotation: number,
): Promise<Lead[]> {
  if (leads.length === 0) return [];
  try {
    const strips = leads.map(({ box }) => stripAround(inPixels(page, box, rotation)));
    const { context, places } = await draw(page, strips, rotation, STRIPS);
    const isCut = ([x, y, width, height]: Rectangle) =>
      x + width > context.canvas.width || y + height > context.canvas.height;
    return leads.filter(({ box, previous, hasDash }, at) => {
      if (isCut(places[at]!)) return true;
      const strip = context.getImageData(...places[at]!);
      const blank = blankBefore(inPixels(page, box, rotation), previous && inPixels(page, previous, rotation));
      return (!hasDash && showsMinus(strip)) || (blank > MIN_BLANK && showsStrayInk(strip, blank));
    });
  } catch {
    return leads.filter(({ hasDash }) => !hasDash);
  }
}

const uprightAt = ({ runs }: StoredPage, { start }: Span) =>
  (360 - (runs.find((run) => endOf(run) > start)?.angle ?? 0)) % 360;

/** The page, with an unknown sign wherever a number in `span` of the stored text follows ink that the text lacks. */
export async function printedWithin(
  paper: PaperText,
  pdfPage: PDFPageProxy,
  pageText: PageText,
  span: Span,
  leads = leadsIn(pageText, span.start, span.end),
): Promise<PrintedPage> {
  const { stored } = pageText;
  const page = pdfPage.pageNumber;
  await paper.inspect(page);
  const known = analyse(stored, paper.fontsOn(page, stored.text));
  const unsigned = leads.flatMap((lead) => {
    const at = known.offsets[lead.at + 1]! - 1;
    return mayLackSign(known, at) ? { ...lead, hasDash: followsDash(known.text, at) } : [];
  });
  const doubtful = await afterStroke(pdfPage, unsigned, uprightAt(stored, span));
  const fonts = paper.fontsOn(page, stored.text);
  const dropped = new Map(fonts?.dropped);
  // The next stroke may be a speck or part of a figure, so a reply holds for one place only.
  for (const { at } of doubtful) dropped.set(at, { id: `stroke ${page}:${at}`, stored: ' ' });
  return doubtful.length > 0 ? printedPage(stored, (at) => fonts?.fontAt(at), dropped) : known;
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
  const selectionIn = ({ offsets }: PrintedPage) => ({ start: offsets[span.start]!, end: offsets[span.end]! });
  const printed = analyse(stored, paper.fontsOn(page, stored.text));
  const { start, end } = widened(printed.tokens, selectionIn(printed));
  const storedStart = printed.offsets.findIndex((offset) => offset > start) - 1;
  const storedEnd = printed.offsets.findIndex((offset) => offset >= end);
  const rectangles = pageText.rectangles(storedStart, storedEnd);
  const leads = leadsIn(pageText, storedStart, storedEnd);
  if (/\d/.test(printed.text.slice(start, end))) void paper.inspect(page);
  const upright = uprightAt(stored, span);

  async function read() {
    const whole = await printedWithin(paper, pdfPage, pageText, { start: storedStart, end: storedEnd }, leads);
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
