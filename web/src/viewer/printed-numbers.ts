// Where the selected characters of a page are not the numbers that it prints. Pure.

/** A run is a stretch of a line in one font and size. `runStarts` has their offsets in `text`. */
export type Runs = { text: string; runStarts: Set<number> };

/** A glyph that its font gives no character for. Before a digit it is often a minus sign. */
const UNKNOWN = String.raw`(?!\s)[\p{Cc}\p{Co}\ufffd]`;
/** A dash after a number or word joins a range or a name. */
const SIGN = String.raw`(?<![\p{L}\d%)\]])[-–]|(?<!\d)−\s?|${UNKNOWN}`;
const DIGITS = String.raw`(?:\d{1,3}(?:[ \u00a0\u2009\u202f]\d{3})+(?!\d)|\d+)(?:[.,·]\d+)*`;
const NUMBER = new RegExp(String.raw`(?:${SIGN})?(?:(?<![\p{L}\d])[.·])?${DIGITS}`, 'gu');
const UNKNOWN_SIGN = new RegExp(String.raw`${UNKNOWN}(?=[.·]?\d)`, 'gu');

/**
 * Do digits in another font or size follow a number here? They are a footnote mark or an exponent, or the “number” is a
 * minus sign that its font calls “2”. A decimal point in a font of its own, as TeX prints it, is no such change.
 */
function changesFont({ text, runStarts }: Runs, at: number): boolean {
  if (!runStarts.has(at) || !/\d/.test(text.charAt(at))) return false;
  return (runStarts.has(at - 1) ? /\d$/ : /\d[.,]?$/).test(text.slice(Math.max(at - 2, 0), at));
}

/** Like `slice`, but 1·2 with footnote 3 is “1·2^3” and an unknown sign is “�”, so that neither reads as a number. */
export function markedText(runs: Runs, start: number, end: number): string {
  return runs.text
    .slice(start, end)
    .replace(/\d/g, (digit, at: number) => (at > 0 && changesFont(runs, start + at) ? `^${digit}` : digit))
    .replace(UNKNOWN_SIGN, '\ufffd');
}

/** The number of which only a part is selected, as when a double click takes the 0 of −0·5. */
export function cutNumber(runs: Runs, start: number, end: number): string | undefined {
  const { text, runStarts } = runs;
  // A space between two runs separates columns, not thousands.
  const columns = text.replace(/\s/g, (space, at: number) =>
    runStarts.has(at) || runStarts.has(at + 1) ? '\t' : space,
  );
  for (const { 0: number, index: first } of columns.matchAll(NUMBER)) {
    const last = first + number.length;
    const cuts = (at: number) => first < at && at < last;
    const omitsFootnote = changesFont(runs, end) || (/[.,]/.test(text.charAt(end)) && changesFont(runs, end + 1));
    if (cuts(start) || (cuts(end) && !omitsFootnote)) return markedText(runs, first, last);
  }
  return undefined;
}
