// A table from the clipboard: a spreadsheet's range, or lines that were copied from a PDF. Pure.
import { Refusal } from '../printed/doubt';
import { UNKNOWN } from '../printed/tokens';
import { findGrid } from './find';
import { isPlaceholder, isValue, type Grid } from './grid';
import { phraseOf, type Phrase } from './phrases';

const MAX_LENGTH = 100_000;
// The fields are laid out like a left-aligned table, with lines too far apart to be taken for wrapped ones.
const COLUMN_WIDTH = 100;
const LINE_HEIGHT = 3;

const NUMBER = String.raw`(?:[-−–+<>≤≥\ufffd] ?)?[.·]?\d[\d.,·]*%?[*†‡§]*`;
const RESULT = String.raw`(?:[pP] ?=? ?)?${NUMBER}(?:(?: ?(?:±|\+/-|/|to|of) ?|[-–])${NUMBER}| ?[([][^)\]]*\d[^)\]]*[)\]][*†‡§]*)*`;
const LAST_ENTRY = new RegExp(String.raw`(?:^| )(${RESULT}|[-–—]|N[ARS])$`);
/** These may be part of a single result. */
const NO_NAME = /^(?:N[AR]|not reported|(?:mean|median|[HOR]R)[ :=]*)$/i;
const TIME_WORD = /\b(?:week|day|month|year|visit)$/i;

/** A spreadsheet puts a field in quotes if it has a line break. */
function fieldsOfSheet(text: string): string[][] {
  const flat = text.replace(/(?<=^|[\t\n])"((?:[^"\t]|"")*)"(?=[\t\n]|$)/g, (_, field: string) =>
    field.replaceAll('""', '"').replaceAll('\n', ' '),
  );
  return flat.split('\n').map((line) => line.split('\t').map((field) => field.trim()));
}

/** The label, and then each result. */
function fieldsOfLine(line: string): string[] {
  const fields: string[] = [];
  let rest = line.trim().replace(/\s+/g, ' ');
  for (let match; (match = LAST_ENTRY.exec(rest.slice(-200))); rest = rest.slice(0, -match[0].length)) {
    const isTime = TIME_WORD.test(rest.slice(0, -match[0].length)) && /^\d+$/.test(match[1]!);
    if (isTime || !(isValue(match[1]!) || isPlaceholder(match[1]!))) break;
    fields.unshift(match[1]!);
  }
  return [rest, ...fields];
}

/** Spaces do not show where a heading ends, so it is split only where that gives one for each column. */
function splitHeadings(line: string, count: number): string[] {
  const headings = line
    .trim()
    .split(/(?<!\b(?:Week|Day|Month|Year|Group)|[=,]) (?=\p{Lu}(?![ID]\b| ?=)|p[- ]value|\d+ \p{Ll})/u);
  if (headings.length === count) return ['', ...headings];
  return headings.length === count + 1 ? headings : [];
}

function fieldsOfText(text: string): string[][] {
  const lines = text.split('\n');
  const rows = lines.map(fieldsOfLine);
  const counts = rows.map(({ length }) => length - 1).filter(Boolean);
  const often = (count: number) => counts.filter((other) => other === count).length;
  const count = [...counts].sort((a, b) => often(b) - often(a) || a - b)[0] ?? 0;
  const first = rows.findIndex(({ length }) => length > count);
  // A label may end in a whole number.
  const fits = (fields: string[]) =>
    fields.length > count && fields.slice(1, -count).every((field) => /^\d+$/.test(field));
  if (rows.slice(first).some((fields) => fields.length > 1 && !fits(fields)))
    throw new Refusal('Some lines have fewer numbers than others, and the text does not show which columns are empty.');
  return rows.map((fields, at) => {
    const headings = at < first ? splitHeadings(lines[at]!, count) : [];
    if (at < first) return headings[1] ? headings : [lines[at]!.trim()];
    return fields.length > count ? [fields.slice(0, -count).join(' '), ...fields.slice(-count)] : fields;
  });
}

/** Whether the text has several lines, and words that could say what its numbers are. */
export function isPastedTable(text: string): boolean {
  const lines = text
    .slice(0, MAX_LENGTH)
    .trim()
    .split(/\r\n?|\n/);
  const rows = text.includes('\t') ? fieldsOfSheet(lines.join('\n')) : lines.map(fieldsOfLine);
  const isName = (field: string) => /\p{L}{2}/u.test(field) && !isValue(field) && !NO_NAME.test(field);
  return rows.length > 1 && rows.flat().filter(isName).length > 1 && rows.some((row) => row.slice(1).some(isValue));
}

/** The cells' spans are in the returned text. Throws a Refusal if there is no table. */
export function pastedGrid(pasted: string): { text: string; grid: Grid } {
  if (pasted.length > MAX_LENGTH) throw new Refusal(`This has more than ${MAX_LENGTH} characters.`);
  const clean = pasted.replace(/\r\n?/g, '\n').replace(/(?![\t\n])[\p{Cc}\p{Co}]/gu, UNKNOWN);
  const rows = clean.includes('\t') ? fieldsOfSheet(clean) : fieldsOfText(clean);
  const phrases: Phrase[] = [];
  let text = '';
  for (const [row, fields] of rows.entries())
    for (const [column, field] of fields.entries()) {
      const [start, left] = [text.length, column * COLUMN_WIDTH];
      text += `${field}\t`;
      const place = { left, right: left + COLUMN_WIDTH / 2, baseline: row * LINE_HEIGHT, size: 1 };
      if (field) phrases.push(phraseOf(text, [{ ...place, start, end: start + field.length }]));
    }
  return { text, grid: findGrid(text, phrases) };
}

export const startsWithHeadings = (text: string): boolean => !text.split('\n', 1)[0]!.split('\t').some(isValue);
