// The labels of a table's rows: wrapped, spanning several rows, indented, or below a sub-heading. Pure.
import type { Cell } from './grid';
import { centreOf, isNextLine, joinCells, lowest, readsOn, type Extent, type Phrase } from './phrases';

/** The baselines of a row's first and last line of numbers, and the offset of its first number. */
export type Band = { top: number; bottom: number; start: number };
type Label = Cell & Extent & { top: number; bottom: number; size: number };

// In font sizes.
const SAME_LINE = 0.4;
/** A label nearer than this to a line of numbers has no line of its own. */
const BESIDE = 0.85;
const INDENT = 0.4;
const ALIGNED = 0.15;

const middleOf = ({ top, bottom }: { top: number; bottom: number }) => (top + bottom) / 2;
const distance = (label: Label, row: Band) => Math.max(row.top - label.bottom, label.top - row.bottom) / label.size;

/** `lines` are those of one column of labels, from the top. */
function labelsOf(lines: Phrase[], rows: Band[]): Label[] {
  const rowAt = ({ baseline, size }: Phrase) =>
    rows.find(({ top, bottom }) => baseline > top - SAME_LINE * size && baseline < bottom + SAME_LINE * size);
  function continues(parts: Phrase[], line: Phrase): boolean {
    const upper = parts.at(-1)!;
    const [row, own] = [parts.map(rowAt).find(Boolean), rowAt(line)];
    if (row && own) return row === own;
    if (!isNextLine(upper, line)) return false;
    const [from, to] = [upper.spans[0]!.start, line.spans[0]!.start];
    const isStoredWithin = row !== undefined && from < to && to < row.start;
    const enclosesRow = !row && !own && rows.some(({ top }) => top > upper.baseline && top < line.baseline);
    return isStoredWithin || enclosesRow || readsOn(upper.text, line.text);
  }
  const groups: Phrase[][] = [];
  for (const line of lines)
    if (groups[0] && continues(groups.at(-1)!, line)) groups.at(-1)!.push(line);
    else groups.push([line]);
  return groups.map((parts) => ({
    ...joinCells(parts),
    left: parts[0]!.left,
    right: parts[0]!.right,
    top: parts[0]!.baseline,
    bottom: parts.at(-1)!.baseline,
    size: parts[0]!.size,
  }));
}

/** A label that several rows share stands beside the first of them, or else in their middle. */
function spread(labels: Label[], rows: Band[]): (Label | undefined)[] {
  const first = labels[0];
  if (!first || first.top < rows[0]!.bottom + SAME_LINE * first.size)
    return rows.map((row) => labels.filter(({ top, size }) => top < row.bottom + BESIDE * size).at(-1));
  const owners: Label[] = [];
  for (const label of labels) {
    const rest = rows.slice(owners.length);
    const last = lowest(rest, (row) => Math.abs((rest[0]!.top + row.bottom) / 2 - middleOf(label)));
    owners.push(...rest.slice(0, last ? rest.indexOf(last) + 1 : 0).map(() => label));
  }
  return rows.map((_, at) => owners[at]);
}

/**
 * For each of the rows, the sub-headings that it is below. One ends at the next that is indented no further, or where the
 * rows stop being indented. A row's own label heads the rows that are indented below it.
 */
function parentsOf(sections: Label[], own: (Label | undefined)[], rows: Band[]): Label[][] {
  const labels = [...new Set(own)].flatMap((label) => label ?? []);
  const countAligned = (edge: (label: Label) => number) =>
    labels.filter((label, at) => at > 0 && Math.abs(edge(label) - edge(labels[at - 1]!)) < ALIGNED * label.size).length;
  // Indents may change with every row, so labels are centred or flush right only if they are aligned that way.
  const aligned = Math.max(
    countAligned(centreOf),
    countAligned(({ right }) => right),
  );
  const isCentred = aligned > countAligned(({ left }) => left) && 2 * aligned >= labels.length;
  const isIndented = (label: Label, parent: Label) => !isCentred && label.left > parent.left + INDENT * parent.size;
  let open: { label: Label; isSection: boolean; hasIndented?: boolean }[] = [];
  const waiting = [...sections];
  return rows.map((row, at) => {
    const fresh = waiting.splice(0, waiting.filter(({ top }) => top < row.top).length);
    if (fresh[0]) open = open.filter(({ label }) => isIndented(fresh[0]!, label));
    open.push(...fresh.map((label) => ({ label, isSection: true })));
    const label = own[at];
    if (!label) return open.map((each) => each.label);
    open = open.filter((each) => isIndented(label, each.label) || (each.isSection && !each.hasIndented));
    for (const each of open) each.hasIndented ||= isIndented(label, each.label);
    const parents = open.map((each) => each.label);
    open.push({ label, isSection: false });
    return parents;
  });
}

/** For each row, its headings from the outermost. `stubs` has the lines of each column of labels, and `banners` the text among the numbers. */
export function labelsOfRows(stubs: Phrase[][], banners: Phrase[], rows: Band[]): Cell[][] {
  const columns = stubs.map((lines) => labelsOf(lines, rows));
  const isBeside = (label: Label) => rows.some((row) => distance(label, row) < BESIDE);
  const sections = [...columns.flat(), ...labelsOf(banners, [])]
    .filter((label) => !isBeside(label))
    .sort((a, b) => a.top - b.top);
  const owners = columns.map((labels, at) => {
    const beside = labels.filter(isBeside);
    if (at < columns.length - 1) return spread(beside, rows);
    const nearest = (row: Band) => lowest(beside, (label) => distance(label, row));
    return rows.map((row) => [nearest(row)].find((label) => label && distance(label, row) < BESIDE));
  });
  const parents = parentsOf(sections, owners[0] ?? [], rows);
  return rows.map((_, at) =>
    [...parents[at]!, ...owners.flatMap((column) => column[at] ?? [])].map(({ text, spans }) => ({ text, spans })),
  );
}
