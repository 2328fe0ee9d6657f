// The text inside a box on a page, with the places and pictures of its parts.
import type { PDFPageProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import type { Paper } from '../../rules/printed/excerpt';
import type { Span } from '../../rules/printed/tokens';
import { excerptOf } from './headings';
import type { PageText } from './page-text';
import type { PaperText } from './paper-text';
import type { Rectangle } from './passage';
import { enclosing, rotated, withinPage } from './rectangles';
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

/** The part of `area` that its text takes, with a margin. `box` is the area among the `runs`. */
function trimmed(area: Rectangle, box: Rectangle, runs: Run[], upright: number): Rectangle {
  const padded = ({ left, right, baseline, size }: Run): Rectangle => [
    left - size,
    baseline - 2 * size,
    right - left + 2 * size,
    3 * size,
  ];
  const [x, y, width, height] = enclosing(runs.map(padded));
  const [left, top, across, down] = withinPage([
    (x - box[0]) / box[2],
    (y - box[1]) / box[3],
    width / box[2],
    height / box[3],
  ]);
  const whole = rotated(area, upright);
  return rotated([whole[0] + left * whole[2], whole[1] + top * whole[3], across * whole[2], down * whole[3]], -upright);
}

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
  const pictured = trimmed(area, box, inside, upright);
  const rectanglesOf = (spans: Span[]) =>
    spans.flatMap(({ start, end }) =>
      pageText.rectangles(
        printed.offsets.findIndex((offset) => offset > start) - 1,
        printed.offsets.findIndex((offset) => offset >= end),
      ),
    );
  function placeOf(rectangles: Rectangle[]): Rectangle {
    const [x, y, width, height] = rotated(enclosing(rectangles), upright);
    const [left, top, across, down] = rotated(pictured, upright);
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
      (await draw(pdfPage, [inPixels(pdfPage, pictured, upright)], upright, FRAME)).context.canvas.toDataURL(),
    pictureOf: (rectangles) => pictureOf(pdfPage, rectangles, upright),
  };
}
