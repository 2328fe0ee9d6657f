// The text inside a box on a page, with the places and pictures of its parts.
import type { PDFPageProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import type { Paper } from '../../rules/printed/excerpt';
import type { Span } from '../../rules/printed/tokens';
import { excerptOf } from './headings';
import type { PageText } from './page-text';
import type { PaperText } from './paper-text';
import type { Rectangle } from './passage';
import { enclosing, rotated } from './rectangles';
import { endOf, type Run } from './runs';
import { draw, inPixels, pictureOf, printedWithin } from './selection';

export type TextArea = {
  /** Of the whole page, as it is printed. */
  text: string;
  paper: Paper;
  /** The page's runs in the direction that most of the box's text has, and the box measured like them. */
  runs: Run[];
  box: Rectangle;
  rectanglesOf: (spans: Span[]) => Rectangle[];
  /** In fractions of `picture`. */
  placeOf: (rectangles: Rectangle[]) => Rectangle;
  /** Data URLs, with the text upright. */
  picture: () => Promise<string>;
  pictureOf: (rectangles: Rectangle[]) => Promise<string>;
};

/** In points. */
const FRAME = { marginX: 0, marginY: 0, maxWidth: 1000, maxHeight: 1000 };

const touches = ({ left, right, baseline, size }: Run, [x, y, width, height]: Rectangle) =>
  right > x && left < x + width && baseline > y && baseline - size < y + height;

/** `area` is in fractions of the unrotated page. */
export async function areaOf(
  paper: PaperText,
  pdfPage: PDFPageProxy,
  pageText: PageText,
  area: Rectangle,
): Promise<TextArea | undefined> {
  const { runs } = pageText.stored;
  const [main] = [...new Set(runs.map(({ angle = 0 }) => angle))]
    .map((angle) => ({ angle, box: pageText.amongRuns(area, angle) }))
    .map((each) => ({ ...each, inside: runs.filter((run) => run.angle === each.angle && touches(run, each.box)) }))
    .sort((a, b) => b.inside.length - a.inside.length);
  if (!main?.inside[0]) return undefined;
  const { angle, box, inside } = main;
  const printed = await printedWithin(paper, pdfPage, pageText, {
    start: inside[0]!.start,
    end: endOf(inside.at(-1)!),
  });
  const upright = (360 - angle) % 360;
  const rectanglesOf = (spans: Span[]) =>
    spans.flatMap(({ start, end }) =>
      pageText.rectangles(
        printed.offsets.findIndex((offset) => offset > start) - 1,
        printed.offsets.findIndex((offset) => offset >= end),
      ),
    );
  function placeOf(rectangles: Rectangle[]): Rectangle {
    const [x, y, width, height] = rotated(enclosing(rectangles), upright);
    const [left, top, across, down] = rotated(area, upright);
    return [(x - left) / across, (y - top) / down, width / across, height / down];
  }
  return {
    text: printed.text,
    paper: excerptOf(printed, pdfPage.pageNumber, { start: 0, end: 0 }, paper.conventions).paper!,
    runs: printed.runs.filter((run) => run.angle === angle),
    box,
    rectanglesOf,
    placeOf,
    picture: async () =>
      (await draw(pdfPage, [inPixels(pdfPage, area, upright)], upright, FRAME)).context.canvas.toDataURL(),
    pictureOf: (rectangles) => pictureOf(pdfPage, rectangles, upright),
  };
}
