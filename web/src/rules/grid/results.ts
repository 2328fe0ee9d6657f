// The results that a grid holds under a mapping: which cells make up each, and how it is reported. Pure.
import { foldName } from '../folding';
import type { Format } from '../outcome-table';
import { levelsOf } from '../printed/confidence';
import { ratiosIn, termsIn, type Term } from '../printed/terms';
import { isPlaceholder, shapeOf, type Cell, type Grid } from './grid';
import { sizeIn, type Facet, type Mapping } from './mapping';
import { labelsBelow } from './parts';
import { remarksAt } from './remarks';
import { timeKey, VERSUS, type Kind, type Statistic } from './wording';

/** A cell that is taken, with what its row and column say. */
export type Entry = Record<Facet, string> & {
  row: number;
  column: number;
  cell: Cell;
  kind: Kind;
  statistic: Statistic;
  format?: Format;
  size?: Cell;
  needsTime?: boolean;
  /** What its headings print beside the outcome's name. */
  remarks: string[][];
  /** Its labels below the outcome's, such as “Men”. */
  part: string;
};

/** One row of an outcome's table in the form. Its n comes first in `entries`, and may be shared with other results. */
export type Result = Record<Facet, string> & { kind: Kind; part: string; entries: Entry[]; size?: Cell };

export const mainEntry = ({ entries }: Result): Entry =>
  entries.find(({ statistic }) => statistic === 'result') ?? entries.at(-1)!;

const isPValue = ({ text }: Cell) => /^p ?[=<>\ufffd]/i.test(text);

export function entriesOf(grid: Grid, mapping: Mapping): Entry[] {
  const { axes, table } = mapping;
  return grid.cells.flatMap((cells, row) =>
    cells.flatMap((cell, column) => {
      const [rows, columns] = [mapping.rows[row]!, mapping.columns[column]!];
      if (!cell || !rows.isTaken || !columns.isTaken || isPlaceholder(cell.text) || isPValue(cell)) return [];
      const of = (facet: Facet) => ({ rows, columns, table })[axes[facet]];
      const [outcome, arm, time] = [of('outcome').outcome.trim(), of('arm').arm.trim(), of('time').time.trim()];
      const kinds = [rows.kind, columns.kind];
      const kind: Kind =
        VERSUS.test(arm) || kinds.includes('estimate') ? 'estimate' : kinds.includes('change') ? 'change' : 'final';
      const statistic = columns.statistic === 'result' ? rows.statistic : columns.statistic;
      // An n beside the outcome's label is that of all arms, so the arm's own then does not hold.
      const size = rows.size && columns.size ? undefined : of('arm').size;
      const [{ format }, { needsTime }] = [of('outcome'), of('time')];
      const remarks = remarksAt(grid, mapping, row, column);
      const part = labelsBelow(of('outcome').names, outcome).join(', ');
      return { row, column, cell, outcome, arm, time, kind, statistic, format, size, needsTime, remarks, part };
    }),
  );
}

/** An n without an outcome or a time point holds for all. The most specific is taken. */
function sizesFor(result: Entry, sizes: Entry[]): Entry[] {
  const fitting = sizes.filter(
    ({ outcome, part, arm, time, kind }) =>
      arm === result.arm &&
      (!part || part === result.part) &&
      (!outcome || outcome === result.outcome) &&
      (!time || timeKey(time) === timeKey(result.time)) &&
      (kind === 'final' || kind === result.kind),
  );
  const rank = ({ outcome, part, time, kind }: Entry) =>
    [outcome, part, time, kind === result.kind].filter(Boolean).length;
  return fitting.filter((size) => rank(size) === Math.max(...fitting.map(rank)));
}

export function resultsOf(entries: Entry[]): Result[] {
  const sizes = entries.filter(({ statistic }) => statistic === 'participants');
  const groups = new Map<string, Entry[]>();
  for (const entry of entries.filter((each) => !sizes.includes(each))) {
    const key = JSON.stringify([
      foldName(entry.outcome),
      foldName(entry.arm),
      timeKey(entry.time),
      entry.kind,
      entry.part,
    ]);
    groups.set(key, [...(groups.get(key) ?? []), entry]);
  }
  return [...groups.values()].map((own) => {
    const { outcome, arm, time, kind, part, size } = own[0]!;
    return { outcome, arm, time, kind, part, size, entries: [...sizesFor(own[0]!, sizes), ...own] };
  });
}

/** The texts that may say what a cell holds, the nearest first. A footnote counts with the heading that has its mark. */
function textsAround(grid: Grid, { row, column }: Entry): string[] {
  const headings = [grid.rows[row]!, grid.columns[column]!].map((track) => track.headings.map(({ text }) => text));
  const [labels, columns] = headings as [string[], string[]];
  const near = [labels.at(-1) ?? '', columns.join(' '), ...labels.slice(0, -1).reverse(), grid.corner];
  const marks: string[] = near.join().match(/[*†‡§¶]/g) ?? [];
  const footnotes = grid.notes.split('\n').filter((line) => marks.includes(line.charAt(0)));
  return [...near, footnotes.join(' '), grid.notes];
}

const BY_STATISTIC: Partial<Record<Statistic, Format>> = {
  sd: 'meanSd',
  se: 'meanSe',
  iqr: 'median',
  q1: 'median',
  range: 'median',
  minimum: 'median',
  personTime: 'rate',
  truePositives: 'diagnostic',
};
const BY_TERM: Partial<Record<Term, Format>> = {
  sd: 'meanSd',
  se: 'meanSe',
  percent: 'events',
  median: 'median',
  iqr: 'median',
  range: 'median',
  ci: 'meanCi',
  mean: 'meanCi',
};

/** Whether “58 (19)” is 58 of the result's n, with its percentage. Undefined without an n. */
function isShareOfSize({ text }: Cell, { entries, size }: Result): boolean | undefined {
  const own = entries.find(({ statistic }) => statistic === 'participants')?.cell.text.replace(/\D/g, '');
  const total = own ? Number(own) : size && sizeIn(size);
  if (!total) return undefined;
  const [, count, whole, decimals = ''] = /^([\d,]+) ?\((\d+)(?:[.,·](\d+))?\)/.exec(text) ?? [];
  const share = (100 * Number(count?.replaceAll(',', ''))) / total;
  return Math.abs(share - Number(`${whole}.${decimals}`)) < 10 ** -decimals.length;
}

/** All formats that the print allows. */
function formatsOf(grid: Grid, result: Result, conventions: Term[]): Format[] {
  const given = result.entries.flatMap(({ statistic }) => BY_STATISTIC[statistic] ?? []);
  const main = result.entries.find(({ statistic }) => statistic === 'result');
  if (!main) return given;
  const texts = textsAround(grid, main);
  const named = (...possible: Term[]): Format[] => {
    // Under “median (IQR) or mean (SD)”, an interval is not a mean's.
    const isPaired = (term: Term, terms: Term[]) =>
      term === 'mean' && terms.includes('median') && !terms.includes('ci');
    const found = [...texts.map(termsIn), conventions].map((terms) =>
      possible.filter((term) => terms.includes(term) && !isPaired(term, terms)),
    );
    return (found.find(({ length }) => length > 0) ?? possible).map((term) => BY_TERM[term]!);
  };
  const says = (pattern: RegExp) => texts.slice(0, -1).some((text) => pattern.test(text));
  const isCount = /^\d[\d, ]*[([]\d{1,3}(?:[.,·]\d+)?[)\]]|^\d[\d, ]*$/.test(main.cell.text);
  switch (shapeOf(main.cell.text)) {
    case 'plusMinus':
      return named('sd', 'se');
    case 'share':
      return ['events'];
    case 'fraction':
      return [says(/(?:person|patient)\W(?:year|month|day|time)/i) ? 'rate' : 'events'];
    case 'interval':
      return named('median', 'iqr', 'range', 'ci', 'mean');
    case 'bracket': {
      if (termsIn(texts.slice(0, 2).join('\t')).includes('count')) return ['events'];
      if (!isCount) return named('sd', 'se');
      const [possible, isShare] = [named('sd', 'se', 'percent'), isShareOfSize(main.cell, result)];
      if (isShare && (possible.includes('events') || !says(/\bmean\b/i))) return ['events'];
      // A percentage of only some participants is named as one.
      return isShare === false && possible.length === 2 ? possible.filter((format) => format !== 'events') : possible;
    }
    case 'bounds':
      return [];
    case 'single':
      if (given[0]) return given.slice(0, 1);
      if (result.entries.some(({ statistic }) => statistic.startsWith('ci')))
        return [says(/median/i) ? 'median' : 'meanCi'];
      if (says(/correlation/i)) return ['correlation'];
      return isCount && says(/\b(?:events|cases|deaths)\b|^n$| n$|\b(?:n|no\.?|number),? ?\(%\)/i) ? ['events'] : [];
  }
}

/** How the results of one outcome are reported, if all that say so agree. `expected` settles what the print leaves open. */
export function formatOf(grid: Grid, results: Result[], conventions: Term[], expected?: Format): Format | undefined {
  if (results[0]!.kind === 'estimate') return 'estimate';
  const all = results.map((result) => formatsOf(grid, result, conventions)).filter(({ length }) => length > 0);
  const common = new Set(all[0]?.filter((format) => all.every((formats) => formats.includes(format))));
  if (common.size === 1) return [...common][0];
  return expected && (all.length === 0 || common.has(expected)) ? expected : undefined;
}

/** As the id of a form's type of estimate, if the headings name just one. */
export function estimateTypeOf(grid: Grid, { entries }: Result): string | undefined {
  const typesIn = (text: string) => [
    ...ratiosIn(text),
    ...(/standardi[sz]ed mean diff|\bSMD\b/i.test(text)
      ? ['SMD']
      : /mean diff|\bMD\b/i.test(text.normalize('NFKC'))
        ? ['MD']
        : []),
    ...(/risk diff|\bRD\b/i.test(text) ? ['RD'] : []),
  ];
  const main = entries.find(({ statistic }) => statistic === 'result') ?? entries[0]!;
  const [label, column, ...others] = textsAround(grid, main).slice(0, -2);
  const found = [column!, label!, ...others].map(typesIn).find(({ length }) => length > 0);
  return found?.length === 1 ? found[0] : undefined;
}

/** The confidence level of the result's interval, if the table names just one. */
export function levelOf(grid: Grid, { entries }: Result): string | undefined {
  const interval = entries.find(
    ({ statistic, cell }) => statistic.startsWith('ci') || shapeOf(cell.text) === 'interval',
  );
  if (!interval) return undefined;
  const near = textsAround(grid, interval).slice(0, -2);
  const marked = [...grid.cells.flat(), ...[...grid.rows, ...grid.columns].flatMap(({ headings }) => headings)];
  const table = `${marked.map((cell) => cell?.text).join('\t')}\n${grid.notes}`;
  const [level, other] = levelsOf(interval.cell.text, near, table);
  return other ? undefined : level;
}
