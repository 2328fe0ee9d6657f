// Geometry in fractions of a page. Pure.
import type { Rectangle } from './passage';

/** The rectangle on the page after that is turned clockwise by `degrees`, a multiple of 90. */
export function rotated(rectangle: Rectangle, degrees: number): Rectangle {
  const [x, y, width, height] = rectangle;
  const turn = ((degrees % 360) + 360) % 360;
  return turn === 0 ? rectangle : rotated([1 - y - height, x, height, width], turn - 90);
}

export function enclosing(rectangles: Rectangle[]): Rectangle {
  const [left, top] = [Math.min(...rectangles.map(([x]) => x)), Math.min(...rectangles.map(([, y]) => y))];
  const right = Math.max(...rectangles.map(([x, , width]) => x + width));
  const bottom = Math.max(...rectangles.map(([, y, , height]) => y + height));
  return [left, top, right - left, bottom - top];
}

/** Joins the neighbouring pieces of each line, which a PDF may set letter by letter. */
export function joinLines(pieces: Rectangle[]): Rectangle[] {
  const lines: Rectangle[] = [];
  for (const piece of pieces) {
    const [x, y, width, height] = piece;
    const [left, top, lineWidth, lineHeight] = lines.at(-1) ?? [0, 0, 0, 0];
    const overlap = Math.min(y + height, top + lineHeight) - Math.max(y, top);
    const gap = Math.max(x, left) - Math.min(x + width, left + lineWidth);
    const continues = overlap > Math.min(height, lineHeight) / 2 && gap < Math.min(2 * height, 0.03);
    lines.push(continues ? enclosing([lines.pop()!, piece]) : piece);
  }
  return lines;
}

const STEPS = 10_000;

/** Cut at the page's edges, and rounded to four decimals. */
export function withinPage([x, y, width, height]: Rectangle): Rectangle {
  const step = (fraction: number) => Math.round(Math.min(Math.max(fraction, 0), 1) * STEPS);
  return [step(x) / STEPS, step(y) / STEPS, (step(x + width) - step(x)) / STEPS, (step(y + height) - step(y)) / STEPS];
}
