// Distributes a selection, or typed or pasted text, over rows of number cells. Pure.
import { readNumber } from '../numbers';
import { isOfAnotherArm, orderOfArms } from './arms';
import { ask, choicesOf, quoted, Refusal, type Replies } from './doubt';
import { readable, selectedTokens, wholeText, type Excerpt, type Paper } from './excerpt';
import { assignNumber, assignStatement, columnFor, type Assignment, type Column, type Context } from './meaning';
import { isBare, isCount, signed, statementsOf, type Item, type Statement } from './statements';
import { UNKNOWN, type Span, type Token } from './tokens';

/** A row from the cursor down. `at` is its column under the cursor, or -1. */
export type TargetRow = { label: string; arm?: string; allArms?: string[]; columns: Column[]; at: number };
/** `sum` says how a number that is not printed came about. */
export type Filled = { row: number; column: number; text: string; sum?: string };
export type Fill = { cells: Filled[]; warnings: string[]; quote: string };

type Job = { text: string; paper?: Paper; rows: TargetRow[]; replies: Replies; fill: Fill };

const MAX_LENGTH = 20_000;

/** The headings of a paper's columns that hold one number each. */
const COLUMN_NAMES: [RegExp, string[]][] = [
  [/^(?:mean|M|average)$/i, ['mean', 'average']],
  [/^S\.?D\.?$/i, ['sd', 'error']],
  [/^S\.?E\.?M?\.?$/i, ['se', 'error']],
  [/^median$/i, ['median', 'average']],
  [/^(?:events|cases|deaths)$/i, ['events', 'cases', 'eventCount']],
  [/^(?:n|no\.?|total|(?:no\.?|number) of (?:patients|participants))$/i, ['participants']],
  [/^(?:estimate|[HOR]R|S?MD)$/i, ['estimate']],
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

function rowAt({ rows }: Job, index: number): TargetRow {
  const row = rows[index];
  if (!row) throw new Refusal(`This needs more rows than the ${rows.length} from here.`);
  if (row.at < 0) throw new Refusal(`Row ${index + 1} from here has no “${rows[0]!.columns[rows[0]!.at]!.label}”.`);
  return row;
}

function contextOf(job: Job, statement: Statement, row: number, at = rowAt(job, row).at): Context {
  const { text, paper, replies, fill } = job;
  const printed = text.slice(statement.start, statement.end) + /^%?[)\]]?/.exec(text.slice(statement.end))![0];
  const warn = (warning: string) => void (fill.warnings.includes(warning) || fill.warnings.push(warning));
  return {
    columns: rowAt(job, row).columns,
    at,
    printed,
    paper,
    headings: paper?.headingsAt(statement),
    replies,
    warn,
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
  const context = contextOf(job, statement, row, at);
  const assignments: Assignment[] = isBare(statement)
    ? [assignNumber(context, statement.value!)]
    : assignStatement(context, statement);
  for (const { column, item, sum } of assignments) put(job, row, column, item, sum);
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
  if (/\d 6 \d/.test(job.text)) job.fill.warnings.push('Some PDFs store ± as 6. Check that the paper prints a 6 here.');
  let row = -1;
  for (const line of linesOf(job.text)) {
    let { at } = rowAt(job, ++row);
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
        if (isResult && hasResult && startsNextRow(rowAt(job, row), at)) ({ at } = rowAt(job, ++row));
        hasResult ||= isResult;
        at = place({ ...job, text: field }, statement, row, at);
      }
    }
  }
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

/** A column that repeats starts the next row. */
function rowsOf(parts: Layout[number]): Layout {
  const layout: Layout = [[]];
  for (const part of parts) {
    if (layout.at(-1)!.some(({ at }) => at === part.at)) layout.push([]);
    layout.at(-1)!.push(part);
  }
  return layout;
}

/** Plain numbers side by side may be one arm's mean and SD, or the means of two arms. */
function layOutNumbers(job: Job, statements: Statement[]): Layout {
  const { columns, at } = job.rows[0]!;
  const named = statements.map((statement) => ({ statement, at: namedColumn(job, statement) ?? -1 }));
  if (named.every((part) => part.at >= 0) && named.some((part) => part.at === at)) return rowsOf(named);
  const layouts = statements
    .map((_, index) => statements.length - index)
    .filter(
      (width) =>
        statements.length % width === 0 && at + width <= columns.length && statements.length / width <= job.rows.length,
    )
    .map((width) => rowsOf(statements.map((statement, index) => ({ statement, at: at + (index % width) }))))
    .filter((layout) =>
      layout.flat().every((part) => columns[part.at!]!.kind !== 'integer' || !/[.·]/.test(part.statement.value!.text)),
    );
  if (!layouts[0]) throw new Refusal(`These ${statements.length} numbers do not fit the cells from here.`);
  const onePerArm = layouts.find(({ length }) => length === statements.length);
  if (onePerArm && rowsFor(job, onePerArm).match === 'named') return onePerArm;
  const describe = (row: Layout[number]) =>
    row.map((part) => `${columns[part.at!]!.label} ${signed(part.statement.value!)}`).join(', ');
  const choices = layouts.map((layout) => ({
    id: String(layout.length),
    label: rowsFor(job, layout)
      .order.map(
        (row, index) => (layout[1] ? `${job.rows[row]!.arm ?? job.rows[row]!.label}: ` : '') + describe(layout[index]!),
      )
      .join('; '),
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

function layOut(job: Job, statements: Statement[]): Layout {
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
      if (!isBare(statement)) return [{ statement }];
      const at = columnBeside(job, statement);
      return at === undefined ? [] : [{ statement, at }];
    }),
  );
}

const resultOf = (parts: Layout[number]) => (parts.find(({ at }) => at === undefined) ?? parts[0]!).statement;

function rowsFor({ rows, paper, text }: Job, layout: Layout): ReturnType<typeof orderOfArms> {
  if (layout.length === 1 || !rows[0]!.arm) return { order: [...layout.keys()], match: 'assumed' };
  return orderOfArms(
    paper!,
    text,
    layout.map(resultOf),
    rows.slice(0, layout.length).map(({ arm = '' }) => arm),
  );
}

function checkArm({ paper, text, fill }: Job, result: Statement, { arm, allArms = [] }: TargetRow): void {
  const first = text.slice(result.start, result.value?.end ?? result.end);
  if (arm && isOfAnotherArm(paper!.headingsAt(result), arm, allArms))
    fill.warnings.push(`In the paper, ${first} does not seem to belong to ${quoted(arm)}. Check the arm.`);
}

/** Where each arm has a column for n, a drag that goes one cell too far takes the neighbour's. */
function checkSize(job: Job, parts: Layout[number]): void {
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
    job.fill.warnings.push(`n = ${size.value!.text} may belong to the neighbouring result. Check it.`);
}

/** A column of P values has the P in its heading. */
const isPValue = ({ text, paper }: Job, token: Token) =>
  /^[<>≤]? ?(?:0?[.,·]\d+|1(?:[.,·]0+)?)$/.test(token.text) &&
  /[\t\n]/.test(text.charAt(token.start - 1)) &&
  !/^ ?[([±/]/.test(text.slice(token.end)) &&
  paper!.headingsAt(token).column.some((heading) => /^p(?![\p{L}\d])|\bp\W?value/iu.test(heading));

/** A column of percentages has its sign in the heading. */
function withPercentSign({ text, paper, rows }: Job, token: Token): Token[] {
  const isCell = token.kind === 'number' && text[token.start - 1] === '\t' && /^[\t\n]?$/.test(text.charAt(token.end));
  const isShare = isCell && columnFor(rows[0]!, ['events', 'cases']) >= 0 && paper!.headingsAt(token).column[0] === '%';
  return isShare ? [token, { ...token, kind: 'symbol', text: '%' }] : [token];
}

function placeSelection(job: Job, excerpt: Excerpt): void {
  const { text, tokens } = selectedTokens(excerpt, job.replies);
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
  const layout = layOut(job, statements);
  rowAt(job, layout.length - 1);
  const { order, match } = rowsFor(job, layout);
  if (match === 'doubtful')
    job.fill.warnings.push('The paper’s headings do not match these rows. Check that each result is with its arm.');
  for (const [index, parts] of layout.entries()) {
    for (const { statement, at } of parts) place(job, statement, order[index]!, at);
    if (match === 'assumed') checkArm(job, resultOf(parts), rowAt(job, index));
    checkSize(job, parts);
  }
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
