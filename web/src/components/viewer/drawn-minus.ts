// A minus that only the page's pixels show: it is drawn as a line, or a scan's hidden text lacks it. Pure.
import type { Rectangle } from '../../rules/passage';
import { UNKNOWN, type Token } from '../../rules/printed/tokens';

export type Pixels = Pick<ImageData, 'width' | 'height' | 'data'>;

// In heights of the first digit's box, from its top left corner. A scan's box may include the sign.
const STRIP = { left: -3, right: 1.3, top: 0.22, bottom: 0.82 };
const STROKE = { top: 0.36, bottom: 0.72, maxThickness: 0.17, minLength: 0.18, maxLength: 1, maxLeft: 0.25 };
const MAX_GAP = 0.55;
/** Longer than the arm of a + or a 4. */
const MIN_TOUCHING_LENGTH = 0.33;
/** Where the text has no character, any mark that is wider than high may be a sign. */
const STRAY = { top: 0.25, bottom: 0.8, maxThickness: 0.3, minLength: 0.15, maxLength: 1.6 };
/** Of 255. */
const MIN_CONTRAST = 60;
const MIN_STRAY_CONTRAST = 25;

/** Where to look for the sign of the number whose first digit has this box. */
export const stripAround = ([x, y, , size]: Rectangle): Rectangle => [
  x + STRIP.left * size,
  y + STRIP.top * size,
  (STRIP.right - STRIP.left) * size,
  (STRIP.bottom - STRIP.top) * size,
];

/** Whether a character before this offset would explain a stroke. */
export const followsDash = (text: string, at: number): boolean =>
  /[\p{Pd}−~∼→\ufffd]\s?$/u.test(text.slice(Math.max(at - 2, 0), at));

/** Whether this offset is in a plain number without a sign. */
export const mayLackSign = ({ text, tokens }: { text: string; tokens: Token[] }, at: number): boolean =>
  text[at] !== UNKNOWN &&
  tokens.some(({ kind, sign, start, end }) => kind === 'number' && sign !== 'minus' && start <= at && at < end) &&
  !/\ufffd\s?$/.test(text.slice(Math.max(at - 2, 0), at));

/** A character for each column: a space without ink, “-” with only a thin mark at mid height, or else “#”. */
function columnsOf({ width, height, data }: Pixels, size: number, stroke: typeof STRAY, contrast: number): string {
  const shades = new Uint8Array(width * height).map(
    (_, at) => (data[4 * at]! + data[4 * at + 1]! + data[4 * at + 2]!) / 3,
  );
  // A cell may be shaded, or have white text.
  const background = shades.slice().sort()[shades.length >> 1]!;
  const rows = Array.from({ length: height }, (_, y) => y);
  const isInk = (x: number, y: number) => Math.abs(shades[y * width + x]! - background) > contrast;
  const columns = Array.from({ length: width }, (_, x) => x);
  const unruled = rows.filter((y) => !columns.every((x) => isInk(x, y)));
  function kindOf(x: number): string {
    const ink = unruled.filter((y) => isInk(x, y));
    if (ink.length === 0) return ' ';
    const isOneMark = ink.at(-1)! - ink[0]! < ink.length;
    const [top, bottom] = [STRIP.top + ink[0]! / size, STRIP.top + ink.at(-1)! / size];
    return isOneMark && top > stroke.top && bottom < stroke.bottom && bottom - top < stroke.maxThickness ? '-' : '#';
  }
  return columns.map(kindOf).join('');
}

/** Whether a short horizontal stroke leads the number, in the pixels of `stripAround`. */
export function showsMinus(strip: Pixels): boolean {
  const size = strip.width / (STRIP.right - STRIP.left);
  const columns = columnsOf(strip, size, STROKE, MIN_CONTRAST);
  return [...columns.matchAll(/(?<=[ #])(-+)(?=( *)-*#)/g)].some(({ index, 1: stroke, 2: space }) => {
    const [left, length, gap] = [STRIP.left + index / size, stroke!.length / size, space!.length / size];
    const isApart = gap > 0 && columns[index - 1] === ' ';
    const isShort = length >= (isApart ? STROKE.minLength : MIN_TOUCHING_LENGTH) && length <= STROKE.maxLength;
    return isShort && gap <= MAX_GAP && left < STROKE.maxLeft && left + length + gap > -STROKE.maxLeft;
  });
}

/**
 * Whether the blank before the number has a mark that could be a sign, however far, faint or thick.
 * `blank` is the distance to the text's previous character, in heights of the digit's box.
 */
export function showsStrayInk(strip: Pixels, blank: number): boolean {
  const size = strip.width / (STRIP.right - STRIP.left);
  const columns = columnsOf(strip, size, STRAY, MIN_STRAY_CONTRAST);
  const marks = [...columns.matchAll(/(?<= )-+(?= )/g)].map(({ index, 0: mark }) => ({
    left: STRIP.left + index / size,
    length: mark.length / size,
  }));
  const inBlank = marks.filter(({ left, length }) => left + length / 2 > -blank && left + length / 2 < 0);
  // Several marks in a row lead the eye from a label to its number.
  return inBlank.length < 3 && inBlank.some(({ length }) => length >= STRAY.minLength && length <= STRAY.maxLength);
}
