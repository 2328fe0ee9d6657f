// A strip of a page around a passage, with the passage marked.
import type { PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import type { Passage } from './passage';
import { enclosing, rotated } from './rectangles';

/** Pixels for each point of the page. */
const SCALE = 3;
// In points. A table's headings are above a number.
const ABOVE = 56;
const BELOW = 12;
const MARGIN = 8;
const LIGHTEST_INK = 200;

/** The first and the last column of pixels that has ink. */
function inkedColumns({ data, width }: ImageData): [number, number] {
  let [first, last] = [width, 0];
  for (let pixel = 0; pixel < data.length / 4; pixel++) {
    if (data[4 * pixel + 1]! > LIGHTEST_INK) continue;
    first = Math.min(first, pixel % width);
    last = Math.max(last, pixel % width);
  }
  return first <= last ? [first, last] : [0, width];
}

/** `width`, `mark` (left, top, width, height) and the height of the mark's first line are in points. */
export type Strip = { url: string; width: number; lineHeight: number; mark: [number, number, number, number] };

/** Across the page without its margins. `marker` is a CSS colour. */
export async function stripOf(
  pdf: PDFDocumentProxy,
  { page: number, rectangles }: Passage,
  marker: string,
): Promise<Strip> {
  const page = await pdf.getPage(number);
  const { width, height } = page.getViewport({ scale: SCALE });
  const marks = rectangles.map((rectangle) => rotated(rectangle, page.rotate));
  const [x, y, markWidth, markHeight] = enclosing(marks);
  const top = Math.max(0, y * height - ABOVE * SCALE);
  const bottom = Math.min(height, (y + markHeight) * height + BELOW * SCALE);
  const canvas = Object.assign(document.createElement('canvas'), { width, height: bottom - top });
  await page.render({ canvas, viewport: page.getViewport({ scale: SCALE, offsetY: -top }) }).promise;
  const context = canvas.getContext('2d')!;
  Object.assign(context, { fillStyle: marker, globalCompositeOperation: 'multiply' });
  for (const mark of marks)
    context.fillRect(mark[0] * width, mark[1] * height - top, mark[2] * width, mark[3] * height);
  const [first, last] = inkedColumns(context.getImageData(0, 0, canvas.width, canvas.height));
  const left = Math.max(0, first - MARGIN * SCALE);
  const cropped = context.getImageData(left, 0, Math.min(canvas.width, last + MARGIN * SCALE) - left, canvas.height);
  canvas.width = cropped.width;
  context.putImageData(cropped, 0, 0);
  const mark = [x * width - left, y * height - top, markWidth * width, markHeight * height];
  return {
    url: canvas.toDataURL(),
    width: canvas.width / SCALE,
    lineHeight: (marks[0]![3] * height) / SCALE,
    mark: mark.map((each) => each / SCALE) as Strip['mark'],
  };
}
