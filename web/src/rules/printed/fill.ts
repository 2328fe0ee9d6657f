// Distributes a selection, or typed or pasted text, over rows of number cells. Pure.
import { readNumber } from '../numbers';
import { ask, choicesOf, quoted, Refusal, type Replies } from './doubt';
import { readable, selectedTokens, wholeText, type Excerpt, type Paper } from './excerpt';
import { marksAfter, notesFor, sizeNoteIn } from './footnotes';
import { assignNumber, assignStatement, columnFor, type Assignment, type Column, type Context } from './meaning';
import { areNamed, placementsOf, type NamedRow } from './placement';
import { amountOf, isBare, isCount, itemsIn, signed, statementsOf, type Item, type Statement } from './statements';
import { subgroupOf } from './subject';
import { termsIn } from './terms';
import { withSpeltNumbers, UNKNOWN, type Span, type Token } from './tokens';

export type { RowNames } from './placement';

/** A row from the cursor down, and then one from above it. `at` is its column under the cursor, or -1. */
export type TargetRow = NamedRow & { columns: Column[]; at: number };
/**
 * `sum` says how a number that is not printed came about. `doubts` stay with the cell until somebody settles them.
 * `percent` is printed beside a count.
 */
export type Filled = { row: number; column: number; text: string; sum?: string; doubts?: string[]; percent?: string };
/** `warnings` has the cells' doubts, and what was left out. */
export type Fill = { cells: Filled[]; warnings: string[]; quote: string };

type Job = { text: string; paper?: Paper; rows: TargetRow[]; replies: Replies; fill: Fill };

const MAX_LENGTH = 20_000;
const MAX_QUOTED_NOTE = 160;

/** The headings of a paper's columns that hold one number each. */
const COLUMN_NAMES: [RegExp, string[]][] = [
  [/^(?:mean|M|average)$/i, ['mean', 'average']],
  [/^S\.?D\.?$/i, ['sd', 'error']],
  [/^S\.?E\.?M?\.?$/i, ['se', 'error']],
  [/^median$/i, ['median', 'average']],
  [/^(?:events|cases|deaths)$/i, ['events', 'cases', 'eventCount']],
  [/^(?:n|no\.?|total|(?:no\.?|number) of (?:patients|participants))$/i, ['participants']],
  [/^(?:estimate|a?[HOR]R|S?MD|(?:\w+ )*(?:ratio|difference)|β|B|beta)$/i, ['estimate']],
  [/^lower\b/i, ['ciLower']],
  [/^upper\b/i, ['ciUpper']],
  [/^min(?:imum|\.)?$/i, ['minimum']],
  [/^max(?:imum|\.)?$/i, ['maximum']],
];

export const saysNotReported = (value: unknown): boolean => /^(nr|not reported)$/i.test(String(value));

/** Also an ambiguous number, which its cell asks about. */
export function isOneValue(text: string): boolean {
  const { number, choices } = readNumber('decimal', text);
  return text === '' || saysNotReported(text) || Boolean(number ?? choices);
}

const rowsBelow = ({ rows }: Job) => rows.filter(({ isAbove }) => !isAbove).length;

function needRows(job: Job, count: number): void {
  if (count > rowsBelow(job)) throw new Refusal(`This needs more rows than the ${rowsBelow(job)} from here.`);
}

function warn({ fill }: Job, warning: string): void {
  if (!fill.warnings.includes(warning)) fill.warnings.push(warning);
}

function addDoubts(job: Job, cells: Filled[], doubts: string[]): void {
  for (const doubt of doubts) {
    warn(job, doubt);
    for (const cell of cells) cell.doubts = [...new Set([...(cell.doubts ?? []), doubt])];
  }
}

function rowAt({ rows }: Job, index: number): TargetRow {
  const row = rows[index]!;
  if (row.at < 0) throw new Refusal(`Row ${index + 1} from here has no “${rows[0]!.columns[rows[0]!.at]!.label}”.`);
  return row;
}

function contextOf(job: Job, statement: Statement, row: number, doubts: string[], at = rowAt(job, row).at): Context {
  const { text, paper, replies } = job;
  const printed = text.slice(statement.start, statement.end) + /^%?[)\]]?/.exec(text.slice(statement.end))![0];
  return {
    columns: rowAt(job, row).columns,
    at,
    printed,
    following: /^[^\t]{0,40}/.exec(text.slice(statement.end))![0],
    paper,
    headings: paper?.headingsAt(statement),
    replies,
    warn: (warning) => warn(job, warning),
    doubt: (doubt) => void doubts.push(doubt),
  };
}

function numberFor({ text, paper, replies }: Job, item: Item, { label, kind, measures }: Column): string {
  const { number, choices } = readNumber(kind === 'integer' ? kind : 'decimal', signed(item));
  const isCounted = ['events', 'cases', 'eventCount', 'participants'].includes(measures!);
  if (isCounted && item.isPercent) throw new Refusal(`${item.text}% is a percentage, and “${label}” takes a count.`);
  if (item.sign && (isCounted || ['sd', 'se', 'error'].includes(measures!)))
    throw new Refusal(`“${label}” cannot be negative, as ${signed(item)} is.`);
  if (number) return number;
  if (!choices?.[1]) throw new Refusal(`“${label}” takes a whole number, and ${signed(item)} is none.`);
  const [thousands, decimal] = choices as [string, string];
  const [hasPoints, hasCommas] = [
    /\d[.·]\d\d?(?!\d)/.test(text),
    /\d,\d\d?(?!\d)|\b0,\d/.test(text.replace(/\^\S+|\[[\d,–]+\]/g, '')),
  ];
  if (hasPoints !== hasCommas) return hasPoints ? thousands : decimal;
  const doubt = { id: 'comma', text: `Which number is ${signed(item)}?`, choices: choicesOf({ thousands, decimal }) };
  return ask(replies, { ...doubt, isRemembered: Boolean(paper) }) === 'thousands' ? thousands : decimal;
}

function put(job: Job, row: number, column: number, content: string | Item, sum?: string): void {
  const { columns, at } = rowAt(job, row);
  if (!columns[column])
    throw new Refusal(`This needs ${column + 1 - at} cells, and the row has ${columns.length - at} from here.`);
  if (job.fill.cells.some((cell) => cell.row === row && cell.column === column))
    throw new Refusal('Two of these numbers belong in the same cell.');
  job.fill.cells.push({
    row,
    column,
    text: typeof content === 'string' ? content : numberFor(job, content, columns[column]),
    sum,
  });
}

/** Returns the column after the last one filled. */
function place(job: Job, statement: Statement, row: number, at?: number): number {
  const doubts: string[] = [];
  const context = contextOf(job, statement, row, doubts, at);
  const assignments: Assignment[] = isBare(statement)
    ? [assignNumber(context, statement.value!)]
    : assignStatement(context, statement);
  for (const { column, item, sum, percent } of assignments) {
    put(job, row, column, item, sum);
    if (percent) job.fill.cells.at(-1)!.percent = percent;
  }
  addDoubts(job, job.fill.cells.slice(-assignments.length), doubts);
  return Math.max(...assignments.map(({ column }) => column)) + 1;
}

/** Text from another PDF viewer may break a line inside a result, and have control characters for its signs. */
const linesOf = (text: string): string[] =>
  text
    .replace(/\r\n?/g, '\n')
    .replace(/\n+$/, '')
    .replace(/(?![\t\n])[\p{Cc}\p{Co}]/gu, UNKNOWN)
    .replace(
      /\n(?:(?<=(?:[±/=,;]|\+\/?[-−–]|\d ?[-−–]|\b(?:to|of|CI|SD|SEM?)|[([][^)\]\t\n]*) *\n)|(?= *(?:[±([/]|\+\/|(?:to|of)\b)))/g,
      ' ',
    )
    .split('\n');

/** A line is a row and a tab starts the next cell, as in a spreadsheet. A second result on a line starts the next row. */
function placeLines(job: Job): void {
  let row = -1;
  function nextRow(): TargetRow {
    needRows(job, ++row + 1);
    return rowAt(job, row);
  }
  for (const line of linesOf(job.text)) {
    let { at } = nextRow();
    let hasResult = false;
    const fields = line.split(/\t| (?=NR\b)|(?<=\bNR) /i).map((field) => field.trim());
    for (const field of fields) {
      // Between tabs, a space can only separate thousands.
      if (isOneValue(field) && (fields.length > 1 || !/\d\s[1-9]/.test(field))) {
        put(job, row, at++, field);
        continue;
      }
      const statements = statementsOf(selectedTokens(wholeText(field), job.replies).tokens, job.replies);
      if (!statements[0]) throw new Refusal(`${quoted(field)} is not a number.`);
      for (const statement of statements) {
        const isResult = Boolean(statement.value) && !isBare(statement);
        if (isBare(statement) && (statements[1] ?? fields[1])) refuseStray(statement.value!);
        if (isResult && hasResult && startsNextRow(rowAt(job, row), at)) ({ at } = nextRow());
        hasResult ||= isResult;
        at = place({ ...job, text: field }, statement, row, at);
      }
    }
  }
  if (/\d 6 \d/.test(job.text))
    addDoubts(
      job,
      job.fill.cells.filter(({ text }) => text === '6'),
      ['Some PDFs store ± as 6. Check that the paper prints a 6 here.'],
    );
}

/** Whether the row has no place for another result from column `at` on. */
function startsNextRow({ columns, at: first }: TargetRow, at: number): boolean {
  return !columns.slice(at).some(({ measures }) => measures === columns[first]!.measures);
}

/** The 12 of “week 12” or “12 weeks” is no result. */
function refuseStray(item: Item): void {
  if (!item.label && (/\p{L}(?: -)?$/u.test(item.before) || /^(?:- )?\p{L}{2}/u.test(item.after)))
    throw new Refusal(`It is unclear what ${signed(item)} is. Select the result alone.`);
}

function namedColumn(job: Job, statement: Span & { value?: Item }): number | undefined {
  const label = statement.value?.label;
  const heading =
    label ??
    job
      .paper!.headingsAt(statement)
      .column[0]?.replace(/\^.*|[()*†‡]/g, '')
      .trim() ??
    '';
  const measures = COLUMN_NAMES.find(([pattern]) => pattern.test(heading))?.[1];
  return measures && columnFor(job.rows[0]!, measures);
}

/** The statements of each row, with the column of each that stands alone. */
type Layout = { statement: Statement; at?: number }[][];

/** A column that repeats starts the next row, and so does an n if the first result has its n before it. */
function rowsOf(parts: Layout[number]): Layout {
  const layout: Layout = [[]];
  for (const part of parts) {
    const leads = part !== parts[0] && part.at !== undefined && part.at === parts[0]!.at;
    if (leads || layout.at(-1)!.some(({ at }) => at === part.at)) layout.push([]);
    layout.at(-1)!.push(part);
  }
  return layout;
}

/** Plain numbers side by side may be one arm's mean and SD, or the means of two arms. */
function layOutNumbers(job: Job, statements: Statement[]): Layout {
  const { columns, at } = job.rows[0]!;
  const named = statements.map((statement) => ({ statement, at: namedColumn(job, statement) ?? -1 }));
  if (named.every((part) => part.at >= 0) && named.some((part) => part.at === at)) return rowsOf(named);
  const onePerRow = statements.map((statement) => [{ statement, at }]);
  if (areNamed({ ...job, paper: job.paper! }, statements)) return onePerRow;
  const layouts = statements
    .map((_, index) => statements.length - index)
    .filter(
      (width) =>
        statements.length % width === 0 && at + width <= columns.length && statements.length / width <= rowsBelow(job),
    )
    .map((width) => rowsOf(statements.map((statement, index) => ({ statement, at: at + (index % width) }))))
    .filter((layout) =>
      layout.flat().every((part) => columns[part.at!]!.kind !== 'integer' || !/[.·]/.test(part.statement.value!.text)),
    );
  if (!layouts[0]) throw new Refusal(`These ${statements.length} numbers do not fit the cells from here.`);
  const describe = (row: Layout[number]) =>
    row.map((part) => `${columns[part.at!]!.label} ${signed(part.statement.value!)}`).join(', ');
  const choices = layouts.map((layout) => ({
    id: String(layout.length),
    label: layout.map((row, index) => (layout[1] ? `Result ${index + 1}: ` : '') + describe(row)).join('; '),
  }));
  const reply = ask(job.replies, { id: 'layout', text: 'Where do these numbers belong?', choices });
  return layouts.find(({ length }) => String(length) === reply)!;
}

/** A plain number beside a result is its n, or its time in a series. */
function columnBeside(job: Job, statement: Statement): number | undefined {
  const [item, row] = [statement.value!, job.rows[0]!];
  if (row.columns[row.at]!.measures === 'time') return row.at;
  refuseStray(item);
  const {
    column: [heading],
  } = job.paper!.headingsAt(statement);
  const column = columnFor(row, ['participants']);
  if (column < 0 || !isCount(item))
    throw new Refusal(`It is unclear what ${signed(item)} is. Select the result alone.`);
  if (namedColumn(job, statement) === column) return column;
  const choices = choicesOf({ yes: 'Yes', no: 'No, leave it out' });
  return ask(job.replies, {
    id: `size ${heading || item.start}`,
    text: `Is ${item.text} the number of participants?`,
    choices,
  }) === 'yes'
    ? column
    : undefined;
}

/** Papers print “3 (7.5%)” for one arm and a bare 0 for the other. No arm has an n of 0. */
function isNoEvents({ rows: [row] }: Job, { value }: Statement): boolean {
  return (
    value!.text === '0' && !value!.label && ['events', 'cases', 'eventCount'].includes(row!.columns[row!.at]!.measures!)
  );
}

function layOut(job: Job, found: Statement[]): Layout {
  // In the table of arms, “Drug (n = 40) Placebo (n = 41)” has the n of two.
  const takesSizes = job.rows[0]!.columns.every(({ measures }) => measures === 'participants');
  const statements = found.flatMap((statement): Statement[] =>
    takesSizes && statement.size && itemsIn(statement).length === 2
      ? itemsIn(statement).map((value) => ({ start: value.start, end: value.end, value, intervals: [] }))
      : [statement],
  );
  if (statements.length === 1) return [[{ statement: statements[0]! }]];
  if (
    statements.some(
      (each, at) =>
        at > 0 && /\t *(?:[-−–—.·…]+|N[./]?[ADR]\.?) *\t/i.test(job.text.slice(statements[at - 1]!.end, each.start)),
    )
  )
    throw new Refusal('The selection has an empty cell. Select the results one by one.');
  if (statements.every(isBare)) return layOutNumbers(job, statements);
  return rowsOf(
    statements.flatMap((statement): Layout[number] => {
      if (!isBare(statement) || isNoEvents(job, statement)) return [{ statement }];
      const at = columnBeside(job, statement);
      return at === undefined ? [] : [{ statement, at }];
    }),
  );
}

const resultOf = (parts: Layout[number]) => (parts.find(({ at }) => at === undefined) ?? parts[0]!).statement;

/**
 * An estimate and its interval may have two to four columns: the bounds may stand apart, and an SE between the
 * estimate and them.
 */
function joinColumns(job: Job, statements: Statement[]): Statement[] {
  const row = job.rows[0]!;
  if (columnFor(row, ['ciLower']) < 0 || !['estimate', 'mean'].includes(row.columns[row.at]!.measures!))
    return statements;
  const headingsOf = (statement: Statement) => job.paper!.headingsAt(statement).column.slice(0, 2).join(' ');
  const isBound = (statement: Statement) =>
    termsIn(headingsOf(statement)).includes('ci') || /\b(?:lower|upper|[LU]C?L)\b/i.test(headingsOf(statement));
  const joined: Statement[] = [];
  // A bracket that opens in the next column starts the interval, and holds no SD.
  const parts = statements.flatMap(({ second, ...rest }): Statement[] =>
    second && !/^%? ?[)\]]/.test(job.text.slice(second.end)) && /\t \($/.test(second.before) && isBare(rest)
      ? [
          { ...rest, end: rest.value!.end },
          { start: second.start, end: second.end, value: second, intervals: [] },
        ]
      : [{ ...rest, second }],
  );
  for (const statement of parts) {
    joined.push(statement);
    const [first, second, third] = [joined.at(-3), joined.at(-2), statement];
    if (
      first?.value &&
      !first.intervals[0] &&
      isBare(second!) &&
      isBare(third) &&
      (isBound(second!) || isBound(third))
    ) {
      const [lower, value, upper] = [second!.value!, first.value, third.value!];
      if (
        amountOf(lower) <= amountOf(value) &&
        amountOf(value) <= amountOf(upper) &&
        !job.text.slice(first.start, third.end).includes('\n')
      )
        joined.splice(-3, 3, { ...first, end: third.end, intervals: [[{ ...lower, before: 'CI' }, upper]] });
    } else if (
      second &&
      isBare(second) &&
      third.value &&
      !third.second &&
      namedColumn(job, third.value) === columnFor(row, ['se']) &&
      columnFor(row, ['se']) >= 0
    )
      joined.splice(-2, 2, {
        ...third,
        start: second.start,
        value: second.value,
        second: { ...third.value, before: 'SE' },
      });
  }
  return joined;
}

/** Where each arm has a column for n, a drag that goes one cell too far takes the neighbour's. */
function checkSize(job: Job, parts: Layout[number], row: number): void {
  const column = columnFor(job.rows[0]!, ['participants']);
  const size = parts.find(({ at }) => at === column)?.statement;
  if (!size || parts.length === 1) return;
  const start = job.text.lastIndexOf('\n', size.start) + 1;
  const cells = [
    ...job.text
      .slice(start)
      .split('\n', 1)[0]!
      .matchAll(/(?<=^|\t)[^\t\p{L}]*?\d(?:[^\t\p{L}]|to)*(?=\t|$)/gu),
  ];
  const areSizes = cells.map(
    ({ 0: cell, index }) => namedColumn(job, { start: start + index, end: start + index + cell.length }) === column,
  );
  if (areSizes.filter(Boolean).length > 1 && areSizes[0] !== (size === parts[0]!.statement))
    addDoubts(
      job,
      job.fill.cells.filter((cell) => cell.row === row && cell.column === column),
      [`n = ${size.value!.text} may belong to the neighbouring result. Check it.`],
    );
}

/** A column of P values has the P in its heading. */
const isPValue = ({ text, paper }: Job, token: Token) =>
  /^[<>≤]? ?(?:0?[.,·]\d+|1(?:[.,·]0+)?)$/.test(token.text) &&
  /[\t\n]/.test(text.charAt(token.start - 1)) &&
  !/^ ?(?:[([±/]|(?:[-−–,;]|to) ?[-−–]?[\d.·])/.test(text.slice(token.end)) &&
  paper!
    .headingsAt(token)
    .column.some((heading) => /^(?:p|sig\.?|significance)(?![\p{L}\d])|\bp\W?value/iu.test(heading));

/** A column of percentages has its sign in the heading. */
function withPercentSign({ text, paper, rows }: Job, token: Token): Token[] {
  const isCell = token.kind === 'number' && text[token.start - 1] === '\t' && /^[\t\n]?$/.test(text.charAt(token.end));
  const isShare = isCell && columnFor(rows[0]!, ['events', 'cases']) >= 0 && paper!.headingsAt(token).column[0] === '%';
  return isShare ? [token, { ...token, kind: 'symbol', text: '%' }] : [token];
}

function placeSelection(job: Job, excerpt: Excerpt): void {
  const { text, tokens: selected } = selectedTokens(excerpt, job.replies);
  // Beside digits, a number in words is usually part of the sentence: "one group had 12 deaths".
  const tokens = selected.some((token) => /^\P{L}*\d/u.test(token.text)) ? selected : withSpeltNumbers(text, selected);
  const first = tokens.findIndex(({ kind }) => kind === 'number');
  const statements = statementsOf(
    tokens
      .filter((token, at) => first < 0 || at <= first || !isPValue(job, token))
      .flatMap((token) => withPercentSign(job, token)),
    job.replies,
  );
  if (!statements[0])
    throw new Refusal(
      tokens.some(({ kind }) => kind === 'mark')
        ? 'The selection is a footnote mark or an exponent.'
        : 'The selection has no number.',
    );
  job.text = text;
  job.fill.quote = readable(
    text.slice((tokens[0]!.kind === 'number' ? statements[0] : tokens[0]!).start, tokens.at(-1)!.end),
  );
  const layout = layOut(job, joinColumns(job, statements));
  if (!job.rows[0]!.arm && job.rows[0]!.time === undefined) needRows(job, layout.length);
  const placements = placementsOf({ ...job, paper: job.paper! }, layout.map(resultOf));
  for (const [index, parts] of layout.entries()) {
    const { row, doubts } = placements[index]!;
    if (row === undefined) continue;
    for (const { statement, at } of parts) place(job, statement, row, at);
    const cells = job.fill.cells.filter((cell) => cell.row === row);
    addDoubts(job, cells, [...doubts, ...sizeDoubts(job, resultOf(parts), row)]);
    checkSize(job, parts, row);
  }
}

/** A result without an n of its own takes its arm's, although a footnote, a subgroup or its column's heading may have another. */
function sizeDoubts({ text, paper, rows, fill }: Job, result: Statement, row: number): string[] {
  const column = columnFor(rows[row]!, ['participants']);
  if (column < 0 || fill.cells.some((cell) => cell.row === row && cell.column === column)) return [];
  const { isOfArm, value } = rows[row]!.columns[column]!;
  const headings = paper!.headingsAt(result);
  const printed = text.slice(result.start, result.end) + marksAfter(text.slice(result.end));
  const note = notesFor([printed, headings.row, ...headings.column], headings.table ?? '')
    .map(sizeNoteIn)
    .find(Boolean);
  if (note) {
    const isTaken = note.match(/\d+(?:,\d{3})*/g)!.some((size) => size.replaceAll(',', '') === value);
    return isTaken ? [] : [`A footnote says ${quoted(note, MAX_QUOTED_NOTE)}. Check this result’s n.`];
  }
  const subgroup = !rows[row]!.subgroup && subgroupOf(headings, columnFor(rows[row]!, ['events']) >= 0);
  if (subgroup) return [`This result is of ${quoted(subgroup)}, who may be only a part of the arm. Check its n.`];
  const stated = /\bn ?[=\ufffd] ?(\d+(?:[, ]\d{3})*)/i.exec(headings.column.join('\t'))?.[1]!.replace(/\D/g, '');
  return isOfArm && stated && stated !== value
    ? [`The heading has n = ${stated}, and the arm has ${value}. Check this result’s n.`]
    : [];
}

/** Throws a Refusal unless all of the excerpt fits, or an OpenDoubt if `replies` leave it several readings. */
export function fillOf(excerpt: Excerpt, rows: TargetRow[], replies: Replies): Fill {
  if (excerpt.end - excerpt.start > MAX_LENGTH) throw new Refusal(`This has more than ${MAX_LENGTH} characters.`);
  const job: Job = {
    text: excerpt.text,
    paper: excerpt.paper,
    rows,
    replies,
    fill: { cells: [], warnings: [], quote: '' },
  };
  if (excerpt.paper) placeSelection(job, excerpt);
  else placeLines(job);
  job.fill.cells.sort((a, b) => a.row - b.row || a.column - b.column);
  return job.fill;
}
