// A minus that only the page's pixels show: it is drawn as a line, or a scan's hidden text lacks it. Pure.
import type { Rectangle } from '../../rules/passage';
import { UNKNOWN, type Token } from '../../rules/printed/tokens';

export type Pixels = Pick<ImageData, 'width' | 'height' | 'data'>;

// In heights of the first digit's box, from its top left corner. A scan's box may include the sign.
const STRIP = { left: -1.5, right: 1.3, top: 0.22, bottom: 0.82 };
const STROKE = { top: 0.36, bottom: 0.72, maxThickness: 0.17, minLength: 0.18, maxLength: 1, maxLeft: 0.25 };
const MAX_GAP = 0.55;
/** Longer than the arm of a + or a 4. */
const MIN_TOUCHING_LENGTH = 0.33;
/** Of 255. */
const MIN_CONTRAST = 60;

/** Where to look for the sign of the number whose first digit has this box. */
export const stripAround = ([x, y, , size]: Rectangle): Rectangle => [
  x + STRIP.left * size,
  y + STRIP.top * size,
  (STRIP.right - STRIP.left) * size,
  (STRIP.bottom - STRIP.top) * size,
];

/** Whether this offset is in a plain number, and no character before it would explain a stroke. */
export const mayLackSign = ({ text, tokens }: { text: string; tokens: Token[] }, at: number): boolean =>
  text[at] !== UNKNOWN &&
  tokens.some(({ kind, start, end }) => kind === 'number' && start <= at && at < end) &&
  !/[\p{Pd}−~∼→\ufffd]\s?$/u.test(text.slice(Math.max(at - 2, 0), at));

/** A character for each column: a space without ink, “-” with only a thin mark at mid height, or else “#”. */
function columnsOf({ width, height, data }: Pixels, size: number): string {
  const shades = new Uint8Array(width * height).map(
    (_, at) => (data[4 * at]! + data[4 * at + 1]! + data[4 * at + 2]!) / 3,
  );
  // A cell may be shaded, or have white text.
  const background = shades.slice().sort()[shades.length >> 1]!;
  const rows = Array.from({ length: height }, (_, y) => y);
  const isInk = (x: number, y: number) => Math.abs(shades[y * width + x]! - background) > MIN_CONTRAST;
  const columns = Array.from({ length: width }, (_, x) => x);
  const unruled = rows.filter((y) => !columns.every((x) => isInk(x, y)));
  function kindOf(x: number): string {
    const ink = unruled.filter((y) => isInk(x, y));
    if (ink.length === 0) return ' ';
    const isOneMark = ink.at(-1)! - ink[0]! < ink.length;
    const [top, bottom] = [STRIP.top + ink[0]! / size, STRIP.top + ink.at(-1)! / size];
    return isOneMark && top > STROKE.top && bottom < STROKE.bottom && bottom - top < STROKE.maxThickness ? '-' : '#';
  }
  return columns.map(kindOf).join('');
}

/** Whether a short horizontal stroke leads the number, in the pixels of `stripAround`. */
export function showsMinus(strip: Pixels): boolean {
  const size = strip.width / (STRIP.right - STRIP.left);
  const columns = columnsOf(strip, size);
  return [...columns.matchAll(/(?<=[ #])(-+)(?=( *)-*#)/g)].some(({ index, 1: stroke, 2: space }) => {
    const [left, length, gap] = [STRIP.left + index / size, stroke!.length / size, space!.length / size];
    const isApart = gap > 0 && columns[index - 1] === ' ';
    const isShort = length >= (isApart ? STROKE.minLength : MIN_TOUCHING_LENGTH) && length <= STROKE.maxLength;
    return isShort && gap <= MAX_GAP && left < STROKE.maxLeft && left + length + gap > -STROKE.maxLeft;
  });
}
