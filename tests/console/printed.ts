// Pages and tables for the tests of printed numbers.
import { excerptOf } from '../../web/src/components/viewer/headings.js';
import { printedPage, type Font } from '../../web/src/components/viewer/printed-numbers.js';
import type { Run } from '../../web/src/components/viewer/runs.js';
import { OpenDoubt, Refusal } from '../../web/src/rules/printed/doubt.js';
import { wholeText, type Excerpt } from '../../web/src/rules/printed/excerpt.js';
import { fillOf } from '../../web/src/rules/printed/fill.js';
import { conventionsOf } from '../../web/src/rules/printed/terms.js';

const TABLES: Record<string, string> = {
  sd: 'mean sd participants',
  se: 'mean se participants',
  ci: 'mean ciLower ciUpper participants',
  events: 'events participants',
  estimate: 'estimate ciLower ciUpper se',
  median: 'median q1 q3 minimum maximum',
  series: 'time average error',
};
const WIDTHS: Record<string, number> = { ' ': 3, '→': 10, '⇒': 30 },
  COLUMN_WIDTH = 200;
const SCRIPTS: Record<string, [size: number, shift: number]> = {
  '↑': [7, -4],
  '↓': [7, 2],
  '⇑': [10, -4],
  '▫': [7, 0],
};
const FONTS: Record<string, Font> = {
  '': { id: 'text', isSymbolic: false },
  '!': { id: 'bold', isSymbolic: false },
  $: { id: 'symbol', isSymbolic: true },
};

/**
 * `«` and `»` enclose the selection, and `|` starts a run. A run may start with a key of SCRIPTS or FONTS, or `#` for a new tagged cell.
 * `→` is a wide gap, `⇒` is wider than any space, and a tab goes to the next column. `methods` is the rest of the paper.
 */
export function selection(page: string, methods = ''): Excerpt {
  const plain = (marked: string) => marked.replace(/[|«»↑↓⇑▫#!$]/g, '').replace(/[→⇒\t]/g, ' ');
  const runs: Run[] = [],
    fonts = new Map<number, Font>();
  let start = 0,
    left = 0,
    cell = 0,
    line = 0;
  for (const part of page
    .replace(/[«»]/g, '')
    .replace(/[\t\n]/g, '|$&|')
    .split('|')) {
    const text = plain(part),
      right = left + (WIDTHS[part] ?? 5 * text.length),
      [size, shift] = SCRIPTS[part.charAt(0)] ?? [10, 0];
    if (part.startsWith('#')) cell++;
    if (part === '\n') line++;
    if (text.trim()) runs.push({ start, text, left, right, size, baseline: 14 * line + shift, cell });
    fonts.set(start, FONTS[part.charAt(0)] ?? FONTS['']!);
    start += text.length;
    left = part === '\n' ? 0 : part === '\t' ? COLUMN_WIDTH * Math.ceil(right / COLUMN_WIDTH) : right;
  }
  const printed = printedPage({ text: plain(page), runs }, (at) => fonts.get(at));
  const offset = (mark: string) => printed.offsets[plain(page.slice(0, page.indexOf(mark))).length]!;
  return excerptOf(printed, 1, { start: offset('«'), end: offset('»') }, conventionsOf(methods));
}

/**
 * The cells of the arms Drug and Placebo, as in `1 _ 3 / 4`, with any warnings; or else the question or the refusal.
 * `table` is a key of TABLES or a list of measures, in which `?` measures nothing, `>` is the cursor and `=` gives a value or the type of estimate.
 */
export const filled = (table: string, source: string | Excerpt, ...choices: string[]): string =>
  filledAt({ times: [''] }, table, source, ...choices);

/** `cursor` is the index of its row. The rows go time by time. */
export type Form = { times: string[]; arms?: string[]; cursor?: number; outcomes?: string[] };

/** As `filled`, in the table of the first of the form's outcomes. */
export function filledAt(form: Form, table: string, source: string | Excerpt, ...choices: string[]): string {
  const { times, arms = ['Drug', 'Placebo'], cursor = 0, outcomes = [] } = form;
  const names = (TABLES[table] ?? table).split(' '),
    at = Math.max(
      names.findIndex((name) => name.startsWith('>')),
      0,
    );
  const columns = names
    .map((name) => name.replace('>', '').split('='))
    .map(([label = '', value]) => ({
      label,
      value,
      level: label === 'ciLower' ? value : undefined,
      estimateType: /^[A-Z]+$/.exec(value ?? '')?.[0],
      measures: label === '?' ? undefined : label,
      kind: /events|participants/.test(label) ? 'integer' : 'decimal',
    }));
  const all = times.flatMap((time) =>
    arms.map((arm) => ({
      label: arm,
      columns,
      at,
      ...(table !== 'series' && { arm, time, allArms: arms, outcome: outcomes[0], allOutcomes: outcomes }),
    })),
  );
  const rows = [...all.slice(cursor), ...all.slice(0, cursor).map((row) => ({ ...row, isAbove: true }))],
    replies = new Map<string, string>();
  const excerpt = typeof source !== 'string' ? source : source.includes('«') ? selection(source) : wholeText(source);
  for (;;)
    try {
      const { cells, warnings } = fillOf(excerpt, rows, (id) => replies.get(id));
      const lines = rows.map((_, row) =>
        columns.map(
          (_, column) =>
            cells.find((cell) => (cell.row + cursor) % rows.length === row && cell.column === column)?.text ?? '_',
        ),
      );
      const text = lines
        .map((line) => line.join(' ').replace(/( ?_)+$/, ''))
        .join(' / ')
        .replace(/( \/ )+$/, '');
      return [text, ...warnings, ...choices.map((choice) => `unused ${choice}`)].join(' ! ');
    } catch (error) {
      if (error instanceof Refusal) return `refused: ${error.message}`;
      if (!(error instanceof OpenDoubt)) throw error;
      if (!choices[0]) return `asked: ${error.message}`;
      const choice = choices.shift()!;
      replies.set(
        error.doubt.id,
        error.doubt.choices.find(({ label }) => label.startsWith(choice) && /^\p{Lu}|^\d+ /u.test(choice))?.id ??
          choice,
      );
    }
}
