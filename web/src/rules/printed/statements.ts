// The grammar of a printed result. Pure.
//
//   statement = bounds | value { "±" number | "(" number ")" | label number | ("/" | "of") number | [label] bounds }
//   bounds    = number ("to" | dash | ",") number
//
// Units, footnote marks and P values may stand anywhere.
import { readNumber } from '../numbers';
import { ask, choicesOf, quoted, Refusal, type Replies } from './doubt';
import { termsIn, type Term } from './terms';
import { isDash, type Span, type Token } from './tokens';

/** A number with its sign, and what stands between it and its neighbours. */
export type Item = Token & {
  before: string;
  after: string;
  label?: Term | 'n';
  isPercent: boolean;
};

export type Statement = Span & {
  value?: Item;
  /** After ±, a bracket or a label. */
  second?: Item;
  total?: Item;
  /** From “n = 40”. */
  size?: Item;
  intervals: [Item, Item][];
};

const LABELS: Term[] = ['sd', 'se', 'iqr', 'range', 'ci', 'ratio', 'median', 'mean'];
const SUBJECTS = /^(?:patients|participants|subjects|people|women|men|children|animals|mice|rats)\b/i;
const P_VALUE = /(?:^|\s)p(?: -)?(?: value| for \w+)?(?: [=:])?\s*$/i;

export const signed = ({ sign, text }: Token): string => (sign ? `-${text}` : text);

/** For comparisons only: 1,234 counts as 1234. */
export function amountOf(token: Token): number {
  const { number, choices } = readNumber('decimal', signed(token));
  return Number(number ?? choices?.[0]);
}

export const isCount = (item: Item): boolean =>
  !item.sign && !item.isPercent && /^\d+(?:[^\d.·]\d{3})*$/.test(item.text);

export const isBare = ({ second, total, size, intervals }: Statement): boolean =>
  !(second ?? total ?? size ?? intervals[0]);

function spelling({ kind, text }: Token): string {
  if (kind === 'level') return 'CI';
  if (kind === 'mark' || /^[*∗⁎†‡§¶#‖∥]$/.test(text)) return '';
  return isDash(text) ? '-' : text.replace(/[[{（]/, '(').replace(/[\]}）]/, ')');
}

function labelOf(before: string): Item['label'] {
  if (/\bn [=:]\s*$/i.test(before)) return 'n';
  const terms = termsIn(before.split(/[\t;]/).at(-1)!);
  return LABELS.find((label) => terms.includes(label));
}

const notPlain = ({ text }: Token) => new Refusal(`${quoted(text)} is not a plain number. Type it as it is meant.`);

/** A text font may misname a sign too, as in K0.5 for −0.5. A scan may have l2 for 12. */
function hidesNumber({ text, start }: Token, previous?: Token, next?: Token): boolean {
  if (!/^(?!m[23]$)(?:\p{L}\d[\d.,·]*|[¼-¾])$/u.test(text)) return false;
  return (
    /[.·¼-¾]/.test(text) || (previous?.kind === 'number' && previous.end === start) || /^[(±/[]$/.test(next?.text ?? '')
  );
}

function itemsOf(tokens: Token[]): Item[] {
  const gaps: string[][] = [[]];
  const numbers: Token[] = [];
  for (const [at, token] of tokens.entries()) {
    if (hidesNumber(token, tokens[at - 1], tokens[at + 1])) throw notPlain(token);
    if (token.kind !== 'number' && token.kind !== 'inexact') gaps.at(-1)!.push(spelling(token));
    else {
      numbers.push(token);
      gaps.push([]);
    }
  }
  const texts = gaps.map((gap) => gap.filter(Boolean).join(' '));
  return numbers.flatMap((token, at) => {
    const [before, after] = [texts[at]!, texts[at + 1]!];
    if (at > 0 && P_VALUE.test(before)) return [];
    if (token.kind === 'inexact' || Number.isNaN(amountOf(token))) throw notPlain(token);
    return { ...token, before, after, label: labelOf(before), isPercent: /^(?:%|per ?cent\b)/.test(after) };
  });
}

const opens = ({ before }: Item) => /\(\s*$/.test(before);
const follows = ({ before }: Item, pattern: RegExp) => pattern.test(before.trim());
const unitOf = ({ after }: Item) => /^(?!of\b|out\b)\p{L}+/u.exec(after)?.[0] ?? '';
const namesBounds = ({ label }: Item) => label === 'ci' || label === 'iqr' || label === 'range';
const isTotal = (item: Item) =>
  follows(item, /^(?:% )?(?:\)\s+)*(?:\p{L}+\s+){0,2}(?:\/|of(?:\s+the)?)$/u) && !item.label;
export const isPlusMinus = (item: Item): boolean => follows(item, /±(?:\s+\(|\s+S[.DEM]+)?$/i);

function areBounds(lower: Item, upper: Item | undefined): upper is Item {
  if (!upper) return false;
  if (follows(upper, /^[^\t(),;]{0,12}(?:\bto|[-~∼])$/)) return true;
  const isListed = follows(upper, /^(?:% )?[,;]$/) || (upper.sign === 'doubtful' && follows(upper, /^%?$/));
  return (
    isListed && (opens(lower) || namesBounds(lower) || (lower.before.endsWith('\t') && /^\t|^$/.test(upper.after)))
  );
}

/** “12.1 (4 weeks)” has no second number. */
function isSecond(value: Item, item: Item): boolean {
  if (isPlusMinus(item) || item.label === 'sd' || item.label === 'se' || item.label === 'iqr') return true;
  if (item.isPercent && isCount(value) && follows(item, /^[,;=]?$/)) return true;
  return opens(item) && (unitOf(item).length < 2 || unitOf(item) === unitOf(value));
}

/** Adds what starts at `item` to the statement, and returns how many items that took. */
function extend(statement: Statement, item: Item, next: Item | undefined): number {
  const { value, second, total, size } = statement;
  if (!value) return 0;
  if (areBounds(item, next)) {
    if (!opens(item) && !namesBounds(item) && !follows(item, /^[%)\s]*$|[,;]$/)) return 0;
    statement.intervals.push([item, next]);
    return 2;
  }
  if (next && isPlusMinus(next)) return 0;
  if (!size && (item.label === 'n' || (opens(item) && SUBJECTS.test(item.after)))) statement.size = item;
  else if (!total && isTotal(item)) statement.total = item;
  else if (!second && isSecond(value, item)) statement.second = item;
  else return 0;
  return 1;
}

function settleSigns(statement: Statement, replies: Replies): void {
  const { value, intervals } = statement;
  for (const item of itemsIn(statement).filter(({ sign }) => sign === 'doubtful')) {
    const lower = intervals.find(([, upper]) => upper === item)?.[0];
    const joinsRange = lower && follows(item, /^%?$/) && amountOf(item) < amountOf(value ?? lower);
    const choices = choicesOf({ minus: `Yes: −${item.text}`, dash: `No: ${item.text}` });
    const doubt = {
      id: `dash ${item.start} ${item.text}`,
      text: `Is the dash before ${item.text} a minus sign?`,
      choices,
    };
    if (!joinsRange && ask(replies, doubt) === 'minus') item.sign = 'minus';
    else Object.assign(item, { sign: undefined, start: item.end - item.text.length });
  }
}

/** In the order of printing. */
export const itemsIn = ({ value, second, total, size, intervals }: Statement): Item[] =>
  [value, second, total, size, ...intervals.flat()]
    .filter((item) => item !== undefined)
    .sort((a, b) => a.start - b.start);

/** Every number of `tokens`, except P values, is in exactly one statement. */
export function statementsOf(tokens: Token[], replies: Replies): Statement[] {
  const items = itemsOf(tokens);
  const statements: Statement[] = [];
  for (let at = 0; at < items.length;) {
    const [first, next] = [items[at++]!, items[at]];
    const statement: Statement = { start: first.start, end: first.end, intervals: [] };
    // An operator that no rule took may be a sign that the font misnames.
    if (at > 1 && follows(first, /^[:+×x.]$|[/±]$/))
      throw new Refusal(
        `It is unclear what ${quoted(`${first.before} ${first.text}`)} means. Select one result, or type it.`,
      );
    if (areBounds(first, next) && !areBounds(next, items[at + 1])) statement.intervals.push([first, items[at++]!]);
    else statement.value = first;
    for (let taken; items[at] && (taken = extend(statement, items[at]!, items[at + 1]));) at += taken;
    settleSigns(statement, replies);
    statements.push({ ...statement, start: first.start, end: items[at - 1]!.end });
  }
  return statements;
}
