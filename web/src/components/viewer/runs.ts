// What the sizes and positions of a page's text say about it. Pure.

/** A stretch of a line in one font and size, without outer spaces. Lengths are measured with its text upright. */
export type Run = {
  /** The offset in the page's text. */
  start: number;
  text: string;
  left: number;
  right: number;
  /** Grows downwards. */
  baseline: number;
  size: number;
  /** Clockwise on the unrotated page, in multiples of 90 degrees. */
  angle?: number;
  /** Identifies its table cell, in a PDF that tags its tables. */
  cell?: number;
};

/** A superscript or subscript, which may have several runs, as in 12–14. */
export type Script = { start: number; end: number; isRaised: boolean };

// In font sizes. The widest space, in a typewriter font, is 0.6.
const MAX_SPACE = 0.65;
const MAX_JUSTIFIED_SPACE = 1.5;
const MAX_SCRIPT_SIZE = 0.9;
const MIN_FULL_SIZE_SHIFT = 0.25;
const TOLERANCE = 0.1;

export const endOf = ({ start, text }: Run): number => start + text.length;

const gap = (a: Run, b: Run) => Math.max(b.left - a.right, a.left - b.right) / Math.max(a.size, b.size);
const shift = (base: Run, run: Run) => Math.abs(run.baseline - base.baseline) / base.size;
const shareLine = (base: Run, run: Run) => shift(base, run) < 0.75;

function isScriptOf(base: Run, run: Run): boolean {
  if (!shareLine(base, run) || run.cell !== base.cell) return false;
  if (run.size < MAX_SCRIPT_SIZE * base.size) return shift(base, run) > TOLERANCE;
  return run.start > base.start && run.size < (1 + TOLERANCE) * base.size && shift(base, run) > MIN_FULL_SIZE_SHIFT;
}

function scriptsAfterBase(runs: Run[]): Script[] {
  const scripts: Script[] = [];
  for (let at = 0; at < runs.length;) {
    const base = runs[at++]!;
    const parts: Run[] = [];
    while (runs[at] && gap(runs[at - 1]!, runs[at]!) < MAX_SPACE && isScriptOf(base, runs[at]!))
      parts.push(runs[at++]!);
    parts.sort((a, b) => a.start - b.start);
    if (parts[0])
      scripts.push({ start: parts[0].start, end: endOf(parts.at(-1)!), isRaised: parts[0].baseline < base.baseline });
  }
  return scripts;
}

/** A mark may follow or precede its word. One between two words is listed twice. */
export const findScripts = (runs: Run[]): Script[] => [runs, [...runs].reverse()].flatMap(scriptsAfterBase);

/** In different tagged cells, or further apart than any space. */
export const areFarApart = (before: Run, after: Run): boolean =>
  before.cell !== after.cell || gap(before, after) > MAX_JUSTIFIED_SPACE;

/** Whether two consecutive runs of the page's `runs` are in different columns of a table. */
export function areColumns(runs: Run[], before: Run, after: Run): boolean {
  if (areFarApart(before, after)) return true;
  const width = gap(before, after);
  // Justified text stretches all spaces of a line alike, including one that separates thousands.
  const followsSameSpace = (word: Run, at: number) =>
    at > 0 &&
    shareLine(before, word) &&
    /^\p{Ll}/u.test(word.text) &&
    Math.abs(gap(runs[at - 1]!, word) - width) < TOLERANCE;
  return width > MAX_SPACE && !runs.some(followsSameSpace);
}
