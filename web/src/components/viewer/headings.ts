// The table or sentence around a place on a page. Pure.
import type { Excerpt, Headings } from '../../rules/printed/excerpt';
import type { Term } from '../../rules/printed/terms';
import { overlaps, widened, type Span } from '../../rules/printed/tokens';
import type { PrintedPage } from './printed-numbers';
import { endOf } from './runs';

type Piece = Span & { text: string };
type Box = { left: number; right: number; baseline: number; size: number };

// In lines, of which a wrapped heading or label takes several.
const MAX_BETWEEN_ROWS = 6;
const MAX_HEAD = 30;
const MAX_NOTES = 12;
// In characters.
const MAX_SENTENCE = 300;
const MAX_HEADING = 50;

const CAPTION =
  /^\s*(?:T ?a ?b ?l ?e|T ?A ?B ?L ?E|Tab(?:elle|ell?a|la|leau)|Fig(?:ure|\.)|FIG(?:URE|\.))\s*[A-Z]?[\dIVX]+(?![\d)]|,| \p{Ll})/u;
const SENTENCE_END = /(?<!\bvs|\bS\.[DE]|\bS\.E\.M)\.(?:\^\S+)?\s+(?=\p{Lu})/u;

const hasWord = (text: string) =>
  /\p{L}/u.test(/\d/.test(text) ? text.replace(/\bto\b|(?<=[\d)])[a-h,]+\b/g, '') : text.replace(/^N[ARS]$/, ''));
const isNumberCell = (text: string) => /\d/.test(text) && !hasWord(text);
const isRow = ({ text }: Piece) => text.split('\t').some(isNumberCell) && !/\)\.$/.test(text);
/** The line of headings that has “(n = 40)” under each arm. */
const hasSizes = ({ text }: Piece) =>
  text.includes('\t') && /(?:^|\t)[([]?n ?[=\ufffd] ?[\d, ]+[)\]]?(?:\t|$)/i.test(text);

const piecesOf = (text: string, pattern: RegExp): Piece[] =>
  [...text.matchAll(pattern)].map(({ 0: piece, index }) => ({ text: piece, start: index, end: index + piece.length }));

/** Within a run, all characters count as equally wide. */
function boxOf({ runs }: PrintedPage, span: Span): Box | undefined {
  const parts = runs.filter((run) => overlaps({ start: run.start, end: endOf(run) }, span));
  const edges = parts.flatMap(({ start, text, left, right }) =>
    [span.start, span.end].map((at) => left + (right - left) * Math.min(Math.max((at - start) / text.length, 0), 1)),
  );
  const size = Math.max(...parts.map((run) => run.size));
  return parts[0] && { left: Math.min(...edges), right: Math.max(...edges), baseline: parts[0].baseline, size };
}

/** The index of the table's last row in one direction. */
function lastRow(lines: Piece[], from: number, step: 1 | -1): number {
  let last = from;
  for (
    let at = from;
    lines[at] && Math.abs(at - last) <= MAX_BETWEEN_ROWS && !CAPTION.test(lines[at]!.text);
    at += step
  )
    if (isRow(lines[at]!)) last = at;
  return last;
}

/** The rows around `lines[row]`, with the caption above them and the notes below. Running text has larger type. */
function tableAround(page: PrintedPage, lines: Piece[], row: number, size: number): Span {
  const isSmall = (line: Piece) => (boxOf(page, line)?.size ?? 0) < 1.05 * size;
  const [first, last] = [lastRow(lines, row, -1), lastRow(lines, row, 1)];
  const above = lines.slice(Math.max(first - MAX_HEAD, 0), first).reverse();
  const stop = above.findIndex((line) => CAPTION.test(line.text) || isRow(line));
  const hasCaption = /^\s*T/.test(above[stop]?.text ?? '') && CAPTION.test(above[stop]!.text);
  const until = (some: Piece[], ends: (line: Piece) => boolean) =>
    some.slice(0, [...some.map(ends), true].indexOf(true));
  const head = hasCaption
    ? above.slice(0, stop + 1)
    : until(above, (line) => CAPTION.test(line.text) || (!line.text.includes('\t') && line.text.length > MAX_HEADING));
  const notes = until(lines.slice(last + 1, last + 1 + MAX_NOTES), (line) => CAPTION.test(line.text) || !isSmall(line));
  return { start: (head.at(-1) ?? lines[first]!).start, end: (notes.at(-1) ?? lines[last]!).end };
}

/** A wrapped label, or a wrapped cell before the number, puts the label on earlier lines. */
function labelOfRow(lines: Piece[], row: number): string {
  const labels = lines.slice(Math.max(row - MAX_BETWEEN_ROWS, 0), row + 1).map(({ text }) => text.split('\t'));
  return (
    labels
      .reverse()
      .find((cells) => hasWord(cells[0]!))
      ?.filter(hasWord)
      .join(' ') ?? ''
  );
}

function sentenceAround(text: string, { start, end }: Span): string {
  const before = text
    .slice(Math.max(start - MAX_SENTENCE, 0), start)
    .split(SENTENCE_END)
    .at(-1)!;
  return before + text.slice(start, end + MAX_SENTENCE).split(SENTENCE_END)[0]!;
}

/** In tight columns, the neighbour's heading is also within reach of a number. */
function isCloser(heading: Box, other: Box, number: Box): boolean {
  const overlap = ({ left, right }: Box) => Math.min(right, number.right) - Math.max(left, number.left);
  const sharesLine = Math.abs(heading.baseline - other.baseline) < number.size / 2;
  return sharesLine && overlap(heading) > overlap(other) && overlap(other) < (other.right - other.left) / 2;
}

const isOver = ({ left, right }: Box, box: Box) => left < box.right + box.size / 2 && right > box.left - box.size / 2;

function otherColumns(headings: (Piece & Box)[], box: Box): string[] {
  const isNearer = (other: Box, heading: Box) =>
    Math.abs(other.baseline - heading.baseline) < box.size / 2 &&
    (isOver(other, box) || (other.left - heading.left) * (box.left - other.left) > 0);
  const possible = headings.filter(
    (heading) => isOver(heading, box) || !headings.some((other) => isNearer(other, heading)),
  );
  return headings.map(({ text }) => text).filter((text) => !possible.some((heading) => heading.text === text));
}

type Heading = Piece & Box;

const sharedWidth = (a: Pick<Box, 'left' | 'right'>, b: Box) => Math.min(a.right, b.right) - Math.max(a.left, b.left);

/** Of a line such as “Before After Before After”, the repetition that `own` is in. */
function repetitionAround(line: Heading[], own: Heading): Heading[] {
  const wordsOf = ({ text }: Heading) => text.replace(/\^\S*|\bn ?[=\ufffd] ?[\d,]+|[^\p{L}\d%]/giu, '').toLowerCase();
  const words = line.map(wordsOf);
  const at = line.indexOf(own);
  const [next, previous] = [words.indexOf(words[at]!, at + 1), words.slice(0, at).lastIndexOf(words[at]!)];
  if (next < 0 && previous < 0) return [];
  const period = next < 0 ? at - previous : next - at;
  const first = words.findIndex((word, index) => word === words[index + period]);
  const start = at - ((at - first) % period);
  return line
    .slice(start, start + period)
    .filter((heading) => words.filter((word) => word === wordsOf(heading)).length > 1);
}

/**
 * The headings of a number's column, nearest first. One that spans several columns may stand over only one of them, so
 * it is found by the repetition of the headings under it.
 */
function columnHeadings(above: Heading[], box: Box): Heading[] {
  const lines: Heading[][] = [];
  for (const heading of above)
    if (lines[0] && lines.at(-1)![0]!.baseline - heading.baseline < box.size / 2) lines.at(-1)!.push(heading);
    else lines.push([heading]);
  let span: Pick<Box, 'left' | 'right'> | undefined;
  return lines.flatMap((line) => {
    line.sort((a, b) => a.left - b.left);
    const over = line
      .filter((cell) => isOver(cell, box))
      .filter((cell, _, cells) => !cells.some((other) => isCloser(other, cell, box)));
    const within = line.filter((cell) => span && sharedWidth(span, cell) > (cell.right - cell.left) / 2);
    const own = within.length === 1 && line.length > 1 ? within : over;
    const group = own[0] ? repetitionAround(line, own[0]) : [];
    if (group[1])
      span = {
        left: Math.min(group[0]!.left, span?.left ?? box.left),
        right: Math.max(group.at(-1)!.right, span?.right ?? box.right),
      };
    return own;
  });
}

/** Of the lines under the first with several cells. Consecutive lines without numbers are one wrapped label. */
function rowsAbove(lines: Piece[], table: Span, row: number): Headings['rowsAbove'] {
  const earlier = lines.slice(0, row).filter((line) => overlaps(line, table));
  const first = earlier.findIndex(({ text }) => text.includes('\t'));
  const rows: NonNullable<Headings['rowsAbove']> = [];
  for (const line of first < 0 ? [] : earlier.slice(first)) {
    const [label, isSection] = [line.text.split('\t').filter(hasWord).join(' '), !isRow(line)];
    if (isSection && line.text.includes('\t')) continue;
    if (isSection && rows[0]?.isSection)
      rows[0].label = `${rows[0].label} ${label}`.replace(/(?<=\p{Ll})- (?=\p{Ll})/u, '');
    else rows.unshift({ label, isSection });
  }
  return rows.filter(({ label }) => label);
}

function captionOf(table: string): string | undefined {
  return CAPTION.test(table) ? /^[^\t]*(?=\n|$)/.exec(table)?.[0] : undefined;
}

function headingsAt(page: PrintedPage, pageNumber: number, span: Span): Headings {
  const lines = piecesOf(page.text, /[^\n]+/g);
  const row = lines.findIndex((line) => overlaps(line, span));
  const isSize = row >= 0 && hasSizes(lines[row]!);
  const box = boxOf(page, isSize ? piecesOf(page.text, /[^\t\n]+/g).find((cell) => overlaps(cell, span))! : span);
  if (!box || !(isSize || isRow(lines[row]!)))
    return { row: sentenceAround(page.text, span), column: [], scope: `page ${pageNumber}` };
  const table = tableAround(page, lines, row, box.size);
  // A long label may reach over the first column of numbers.
  const margin = boxOf(page, { start: table.start, end: span.end })!.left + 2 * box.size;
  const above = piecesOf(page.text, /[^\t\n]+/g)
    .filter(
      (cell) =>
        overlaps(cell, table) &&
        cell.text.length <= MAX_HEADING &&
        (hasWord(cell.text) || cell.text === '%') &&
        !CAPTION.test(cell.text),
    )
    .map((cell) => ({ ...cell, ...boxOf(page, cell)! }))
    .filter(({ baseline }) => baseline < box.baseline - box.size / 2)
    .filter(({ left }) => left > margin || box.left <= margin + box.size)
    .sort((a, b) => b.baseline - a.baseline);
  const column = columnHeadings(above, box).map(({ text }) => text);
  return {
    row: labelOfRow(lines, row),
    rowsAbove: rowsAbove(lines, table, row),
    caption: captionOf(page.text.slice(table.start, table.end)),
    column,
    otherColumns: otherColumns(above, box).filter((text) => !column.includes(text)),
    table: page.text.slice(table.start, table.end),
    scope: `table ${pageNumber} ${table.start}`,
  };
}

/** A drag from one row of a table to another means the columns between its ends. */
function besideColumns(page: PrintedPage, selection: Span): (span: Span) => boolean {
  const within = (pattern: RegExp) => piecesOf(page.text, pattern).filter((piece) => overlaps(piece, selection));
  const [lines, cells] = [within(/[^\n]+/g), within(/[^\t\n]+/g)];
  const [first, last] = [cells[0], cells.at(-1)].map((cell) =>
    cell && isNumberCell(cell.text) ? boxOf(page, cell) : undefined,
  );
  if (lines.length < 2 || !first || !last || last.right <= first.left) return () => false;
  const beside = cells.filter((cell) => {
    const box = boxOf(page, cell);
    return box && (box.right <= first.left || box.left >= last.right);
  });
  return (span) => beside.some((cell) => overlaps(cell, span));
}

/** `selection` has offsets into the printed text. */
export function excerptOf(page: PrintedPage, pageNumber: number, selection: Span, conventions: Term[]): Excerpt {
  const { text, glyphs, tokens } = page;
  const isBeside = besideColumns(page, widened(tokens, selection));
  return {
    ...selection,
    text,
    paper: { glyphs, conventions, isBeside, headingsAt: (span) => headingsAt(page, pageNumber, span) },
  };
}
