// Distributes text from a spreadsheet or a paper over number cells. Text with two readings is refused. Pure.
import { readNumber, spacedNumberProblem } from '../../../rules/numbers';
import type { Question } from '../../../rules/tree';
import { saysNotReported } from './cells';

type Column = Pick<Question, 'label' | 'measures'>;
/** The text for each column of a row, by the column's index. */
type Texts = Map<number, string>;

/** Its message is for the user. */
export class PasteError extends Error {}

const NUMBER = String.raw`([-−–+]?[.,·]?\d+(?:[.,·]\d+)*(?:e[-−+]?\d+)?)`;
// A dash with a space on its left only may be a minus sign.
const BOUNDS = String.raw`${NUMBER}(?:\s*(?:to|;)\s*|,\s+|[-–—]|\s+[-–—]\s+)${NUMBER}`;
const interval = (name: string) => String.raw`${NUMBER}\s*[(\[]${name}[:,]?\s*${BOUNDS}[)\]]`;

/** `measures` has, for each captured number, what its column may measure. The first notation that matches applies. */
const NOTATIONS = [
  { source: interval(String.raw`(?:95\s?% CI)?`), measures: [['mean', 'estimate'], ['ciLower'], ['ciUpper']] },
  { source: interval('IQR'), measures: [['median'], ['q1'], ['q3']] },
  { source: interval('range'), measures: [['median'], ['minimum'], ['maximum']] },
  { source: String.raw`${NUMBER}\s*\(SD\s*${NUMBER}\)`, measures: [['mean'], ['sd']] },
  { source: String.raw`${NUMBER}\s*\(SEM?\s*${NUMBER}\)`, measures: [['mean'], ['se']] },
  { source: String.raw`${NUMBER}\s*\(\s*${NUMBER}\s*\)`, measures: [['mean'], ['sd', 'se']] },
  { source: String.raw`${NUMBER}\s*(?:±|\+/?[-−])\s*${NUMBER}`, measures: [['mean'], ['sd', 'se']] },
  {
    source: String.raw`${NUMBER}\s*/\s*${NUMBER}(?:\s*\([\d.,·]+\s?%?\))?`,
    measures: [
      ['events', 'cases', 'eventCount'],
      ['participants', 'personTime'],
    ],
  },
  { source: NUMBER, measures: [] },
  { source: '(NR)', measures: [] },
].map(({ source, measures }) => ({ pattern: new RegExp(String.raw`^${source}(?:\s+|$)`, 'i'), measures }));

const MAX_QUOTED = 40;

const quoted = (text: string) => `“${text.trim().slice(0, MAX_QUOTED)}”`;

/** Also an ambiguous number, which its cell asks about. */
export function isOneValue(text: string): boolean {
  const { number, choices } = readNumber('decimal', text);
  return text === '' || saysNotReported(text) || Boolean(number ?? choices);
}

/** Where the form does not say what its columns measure, the numbers go into adjacent ones. */
function targetsOf(text: string, measures: string[][], columns: Column[], at: number): number[] {
  const first = columns[at];
  if (measures.length === 0) return [at];
  if (!first?.measures) return measures.map((_, offset) => at + offset);
  return measures.map((allowed, offset) => {
    const found = columns.flatMap((column, index) => (allowed.includes(column.measures!) ? [index] : []));
    if (found.length === 1 && (offset > 0 || found[0] === at)) return found[0]!;
    throw new PasteError(
      `It is unclear which columns ${quoted(text)} belongs in, starting at “${first.label}”. Check how the result is reported, or enter the numbers one by one.`,
    );
  });
}

/** Returns the index of the column after the last one filled. */
function readField(field: string, columns: Column[], start: number, texts: Texts): number {
  const problem = spacedNumberProblem(field);
  if (problem) throw new PasteError(problem);
  let at = start;
  for (let rest = field; rest; ) {
    const notation = NOTATIONS.find(({ pattern }) => pattern.test(rest));
    if (!notation) throw new PasteError(`${quoted(rest)} is not a number.`);
    const [matched, ...numbers] = notation.pattern.exec(rest)!;
    const targets = targetsOf(matched, notation.measures, columns, at);
    if (targets.some((target) => texts.has(target)))
      throw new PasteError('Two of these numbers belong in the same cell.');
    targets.forEach((target, index) => texts.set(target, numbers[index]!));
    at = Math.max(...targets) + 1;
    rest = rest.slice(matched.length);
  }
  return at;
}

function readLine(line: string, columns: Column[], start: number): Texts {
  const texts: Texts = new Map();
  const fields = line.split('\t').map((field) => field.trim());
  let at = start;
  for (const field of fields) {
    // Between tabs, a space can only separate thousands. Nor can 12 045 be two numbers.
    const maySplit = fields.length === 1 && /\d\s[1-9]/.test(field);
    if (isOneValue(field) && !maySplit) texts.set(at++, field);
    else at = readField(field, columns, at, texts);
  }
  if (at > columns.length)
    throw new PasteError(
      `${quoted(line)} needs ${at - start} cells, and the row has ${columns.length - start} from here.`,
    );
  return texts;
}

/** `rows` has the number columns of each row from the cursor down. Throws a PasteError unless all of `text` fits. */
export function distribute(text: string, rows: Column[][], first: Column): Texts[] {
  const lines = text.replace(/[\r\n]+$/, '').split(/\r\n?|\n/);
  if (lines.length > rows.length)
    throw new PasteError(`This has ${lines.length} rows, and the table has ${rows.length} from here.`);
  return lines.map((line, index) => {
    const start = rows[index]!.indexOf(first);
    if (start < 0) throw new PasteError(`Row ${index + 1} from here has no “${first.label}”.`);
    return readLine(line, rows[index]!, start);
  });
}
