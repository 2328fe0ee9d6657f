// Shortens the rows of the server's plots before they are parsed. A forest plot of 400 studies has 12,000 elements, and
// a screen shows 30 of its rows. The server escapes all text, so every "<" begins a tag.

const ROW_START = /<g data-row="(\d+)"[^>]*(?<!\/)>/g;
const FIRST_CELL = /<g data-part="[^>]*><rect (x="[^"]*" y="[^"]*")/;

/** The index after the element that starts at `start`. */
function endOfElement(markup: string, start: number): number {
  const tags = /<[^>]*>/g;
  tags.lastIndex = start;
  for (let depth = 0, tag; (tag = tags.exec(markup)?.[0]);) {
    if (tag[1] === '/') depth--;
    else if (tag.at(-2) !== '/') depth++;
    if (depth === 0) return tags.lastIndex;
  }
  return markup.length;
}

/** A row's label, and its cells as one invisible text. Undefined for a row without cells. */
function briefOf(content: string): string | undefined {
  const place = FIRST_CELL.exec(content)?.[1];
  if (!place) return undefined;
  const labelEnd = endOfElement(content, 0);
  const cells = [...content.slice(labelEnd).matchAll(/<text\b[^>]*>(.*?)<\/text>/gs)];
  const text = cells.map(([, cell]) => cell!.replace(/<[^>]*>/g, '')).join(' ');
  return `${content.slice(0, labelEnd)}<text ${place} dy="1em" fill="transparent"> ${text}</text>`;
}

/**
 * `svg` with each row of cells in brief. Such a row gets a `data-whole`, which is the index of its original content in
 * `wholeRows`.
 */
export function withBriefRows(svg: string): { brief: string; wholeRows: string[] } {
  const wholeRows: string[] = [];
  let brief = '';
  let copied = 0;
  for (const { 0: tag, 1: row, index } of svg.matchAll(ROW_START)) {
    const end = endOfElement(svg, index);
    const content = svg.slice(index + tag.length, end - '</g>'.length);
    const short = briefOf(content);
    if (!short) continue;
    brief += `${svg.slice(copied, index)}<g data-row="${row}" data-whole="${wholeRows.length}">${short}</g>`;
    wholeRows.push(content);
    copied = end;
  }
  return { brief: brief + svg.slice(copied), wholeRows };
}
