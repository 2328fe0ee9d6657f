// Splits printed text into whole numbers and what stands between them. Pure.
// The daemon finds numbers in quotes by the same rules, and tests/fixtures/printed-numbers.json tests both.
import { readNumber } from '../numbers';
import { SPELT, speltNumbersIn, valueOfWords } from '../spelt-numbers';

export type Span = { start: number; end: number };
export type Token = Span & {
  /** An `inexact` token has digits but is no plain number, as in <0.1 or 3×10^4. A `mark` is raised. */
  kind: 'number' | 'inexact' | 'level' | 'word' | 'mark' | 'symbol' | 'break';
  /** A number's is without its sign. */
  text: string;
  /** A `doubtful` dash may also join a range, or be an empty cell. */
  sign?: 'minus' | 'doubtful';
};

/** Stands for a glyph whose character the PDF does not give. */
export const UNKNOWN = '\ufffd';

const WHOLE = String.raw`[1-9]\d{0,2}(?:[ \u00a0\u2009\u202f'’]\d{3})+(?!\d)|\d+`;
const DIGITS = String.raw`(?:(?<![\p{L}\d)\]%])[.·]\d+|${WHOLE})(?:(?:[.,]|,\.|\ufffd+| ?· ?| \.(?<![.·]\d+ \.))\d+)*(?:e[-−–+]?\d+)?`;
const RAISED = String.raw`\^[-−–\ufffd]?[\p{L}\d]*(?:[-–,\ufffd][\p{L}\d]+)*|[⁻⁰¹²³⁴-⁹]+`;
const FACTOR = String.raw` ?[×x*\ufffd] ?10(?:${RAISED}|[-−–]\d+)| ?[¼-¾⅐-⅞]|\s(?:thousand|[mb]illion)`;
/** These words may touch a number. Any other makes it part of a name, such as T2. */
const KEYWORD = 'to|of|vs|ci|sd|sem?|iqr';

const RULES: [Token['kind'], string][] = [
  ['break', String.raw`[\t\n]`],
  [
    'level',
    String.raw`[89]\d(?:[.·]\d+)?\s?%[-\s]*(?:Cr?Is?(?!\p{L})|C\.I\.|CL\b|con[-\s]*(?:fi|ﬁ)[-\s]*dence|credible)|(?:CI|IC) ?[89]\d ?%`,
  ],
  ['inexact', String.raw`(?:[<>≤≥⩽⩾]=?|minus) ?[-−–]?${DIGITS}|${DIGITS}(?:${FACTOR})|10(?:${RAISED})|hundred\b`],
  ['number', String.raw`${DIGITS}|(?:${SPELT})(?=\s(?:\p{L}+\s)?(?:of\s(?:the\s)?|[(\[])\d)`],
  ['mark', RAISED],
  [
    'word',
    String.raw`(?:${KEYWORD})(?!\p{L})|s\.[de]\.(?:m\b\.?)?|\p{L}(?:\p{L}|\d+(?:[.,·]\d+)*|/(?=\p{L}|1[.·]73))*`,
  ],
  ['symbol', String.raw`\+ ?/? ?[-−–]|\S`],
];
const TOKEN = new RegExp(RULES.map(([, source]) => `(${source})`).join('|'), 'giu');

/** One character for each sign, at the same offsets. */
export const withUsualSigns = (text: string): string =>
  text
    .replace(/(?<=\d ?)[\u0387\u2022\u2027\u2219\u22c5](?= ?\d)/g, '·')
    .replace(/[\u00ad\u02d7\u2010-\u2012\u2043\u2500\ufe63\uff0d](?=\s?[.·]?\d)/g, '-')
    .replace(/\u2015/g, '—')
    .replace(/(?<!\d)[^\S\t\n]|[^\S\t\n](?!\d{3})/g, ' ');

export const isDash = (text: string): boolean => /^[-−–—]$/.test(text);

const LOOK_BACK = 40;
const AFTER_LOWER_BOUND = /(?:[([;:]|, |\b(?:CI|IQR|range)\]?)\s*[-−–]? ?[\d.·]+(?:,\d+)?%?[ \n]$/i;
const BEFORE_SIGN = new RegExp(String.raw`(?:^|[\t([=,;:±/−–-]|\b(?:${KEYWORD}))[ \n]*$`, 'i');

/** What a dash means between the text `before` it and a number that follows after `gap`. */
function signOf(before: string, dash: string, gap: string): Token['sign'] {
  if (/[\d%]$/.test(before) || gap.includes('\t\t')) return undefined;
  if (AFTER_LOWER_BOUND.test(before)) return gap && dash !== '−' ? undefined : 'doubtful';
  if (/[\t\n]/.test(gap) || dash === '—') return 'doubtful';
  if (BEFORE_SIGN.test(before)) return 'minus';
  if (dash === '−') return gap && /[\d%] $/.test(before) ? 'doubtful' : 'minus';
  if (dash === '-' && /\p{L}$/u.test(before)) return undefined;
  return gap || /[\p{L})\]]$/u.test(before) ? 'doubtful' : 'minus';
}

/** The numbers in a run of digits and marks: 0.49,0.77 is two. */
function numbersOf(token: Token): Token[] {
  const { text, start } = token;
  if (/^\p{L}/u.test(text)) return [{ ...token, text: String(valueOfWords(text)) }];
  const parts = text.split(',');
  const { number, choices } = readNumber('decimal', text);
  if (parts.length !== 2 || number || choices) return [{ ...token, text: text.replace(/ ?· ?/, '·') }];
  const comma = start + parts[0]!.length;
  return [
    { ...token, text: parts[0]!, end: comma },
    { kind: 'symbol', text: ',', start: comma, end: comma + 1 },
    { ...token, text: parts[1]!, start: comma + 1 },
  ];
}

/** Moves a sign from the end of `tokens` into the number that follows them. */
function takeSign(text: string, tokens: Token[], number: Token): void {
  let at = tokens.length - 1;
  while (tokens[at]?.kind === 'break') at--;
  const last = tokens[at];
  if (last?.kind !== 'symbol') return;
  const [before, gap] = [
    text.slice(Math.max(last.start - LOOK_BACK, 0), last.start),
    text.slice(last.end, number.start),
  ];
  if (isDash(last.text)) number.sign = signOf(before, last.text, gap);
  const isBetweenNumbers = (gap ? /[\d%]\s?$/ : /[\d%]$/).test(before);
  if (!number.sign && (isBetweenNumbers || ![UNKNOWN, '+'].includes(last.text))) return;
  if (last.text === UNKNOWN) number.text = UNKNOWN + number.text;
  number.start = last.start;
  tokens.length = at;
}

/** A tab separates cells. Two tabs after a dash say that it is an empty cell. */
export function tokensOf(printed: string): Token[] {
  const text = withUsualSigns(printed);
  const tokens: Token[] = [];
  for (const match of text.matchAll(TOKEN)) {
    const [kind] = RULES.find((_, at) => match[at + 1])!;
    const token: Token = { kind, text: match[0], start: match.index, end: match.index + match[0].length };
    if (kind === 'symbol' && /^\+./.test(token.text)) token.text = '±';
    const parts = kind === 'number' ? numbersOf(token) : [token];
    if (kind === 'number') takeSign(text, tokens, parts[0]!);
    tokens.push(...parts);
  }
  return tokens;
}

export const overlaps = (a: Span, b: Span): boolean => a.start < b.end && b.start < a.end;

/** `span`, widened to the whole of each number that it touches. */
export function widened(tokens: Token[], span: Span): Span {
  const touched = tokens.filter((token) => token.kind !== 'word' && overlaps(token, span));
  return {
    start: Math.min(span.start, touched[0]?.start ?? Infinity),
    end: Math.max(span.end, touched.at(-1)?.end ?? 0),
  };
}

/** The `selected` tokens of `text`, with each number in words that they touch as one number. */
export function withSpeltNumbers(text: string, selected: Token[]): Token[] {
  const numbers = speltNumbersIn(text)
    .filter((number) => selected.some((token) => overlaps(token, number)))
    .map(({ start, end, value }): Token => ({ kind: 'number', start, end, text: String(value) }));
  const others = selected.filter((token) => !numbers.some((number) => overlaps(token, number)));
  return [...numbers, ...others].sort((a, b) => a.start - b.start);
}
