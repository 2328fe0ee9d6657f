// limits.md: the bounds in limits.h, and those that other public headers define.
import { capitalised, code, page, table } from './markdown';
import { filesBelow, read, requireKnown } from './sources';

type Limit = { name: string; expression: string; comment: string };

const HEADERS = 'include/evidenced';
const MAIN_HEADER = `${HEADERS}/base/limits.h`;
/** The names that mark a constant as a limit. */
const LIMIT_NAME = /^EVD_(LIMIT_|MOST_|IMPORTED_|(TABLE_\w+|MANUSCRIPT|READER_PAGE)_BYTES$)/;
const KIB = 1024;
const MIB = KIB * KIB;

/** Macros, and enumerators with a value. A comment is the one that ends the line, or else the line before. */
function limitsIn(source: string): Limit[] {
  const lines = source.split('\n');
  return lines.flatMap((line, at) => {
    const [definition = '', comment] = line.split(/\/\* | \*\//);
    const above = /^\/\*+ (.*) \*\/$/.exec(lines[at - 1] ?? '')?.[1];
    const macros = definition.matchAll(/^#define (\w+) +(\S.*)/g);
    const enumerators = definition.matchAll(/(?:^ {4}|^enum \{ |, )(EVD_MOST_\w+) = ([^,}]+)/g);
    return [...macros, ...enumerators]
      .map(([, name, expression]) => ({ name: name!, expression: expression!, comment: comment ?? above ?? '' }))
      .filter(({ name, expression }) => LIMIT_NAME.test(name) && !/"|SIZE_MAX/.test(expression));
  });
}

/** Sums of products, with parentheses only around the whole. */
function evaluate(expression: string, all: Limit[]): number {
  const factorOf = (word: string): number => {
    if (word === 'EVD_KIB') return KIB;
    if (word === 'EVD_MIB') return MIB;
    if (/^\d+$/.test(word)) return Number(word);
    const other = all.find(({ name }) => name === word);
    if (!other) throw new Error(`The limit ${expression.trim()} cannot be evaluated`);
    return evaluate(other.expression, all);
  };
  const productOf = (term: string) => term.split('*').reduce((product, word) => product * factorOf(word.trim()), 1);
  const terms = expression.replace(/^\s*\((.*)\)\s*$/, '$1').split('+');
  return terms.reduce((sum, term) => sum + productOf(term), 0);
}

function withUnit(name: string, value: number): string {
  const grouped = (number: number) => number.toLocaleString('en-US');
  if (name.endsWith('_MS')) return value % 1000 === 0 ? `${grouped(value / 1000)} s` : `${grouped(value)} ms`;
  if (value % MIB === 0) return `${grouped(value / MIB)} MiB`;
  if (!name.endsWith('_BYTES')) return grouped(value);
  return value % KIB === 0 ? `${grouped(value / KIB)} KiB` : `${grouped(value)} bytes`;
}

function tableOf(limits: Limit[], all: Limit[]): string {
  const rows = limits.map(({ name, expression, comment }) => [
    code(name),
    withUnit(name, evaluate(expression, all)),
    capitalised(comment).replace(/\.$/, ''),
  ]);
  return table(['Limit', 'Value', 'Meaning'], rows);
}

export function limitsPage(): string {
  const headers = filesBelow(HEADERS, /\.h$/).filter((path) => path !== MAIN_HEADER);
  const others = headers.flatMap((path) => limitsIn(read(path)));
  const all = [...limitsIn(read(MAIN_HEADER)), ...others];
  const bare = all.filter(({ comment }) => !comment).map(({ name }) => name);
  requireKnown(bare, [], 'End these limits with a comment that says what they bound');
  // A comment after an empty line heads a group.
  const groups = read(MAIN_HEADER)
    .split(/\n\n(?=\/\* )/)
    .slice(1);
  return page('Limits', `${code(MAIN_HEADER)} and the other headers`, [
    'The OpenAPI description has the bounds of single members. An operator sets [others](../operating/options.md).',
    'Simultaneous requests can each pass an *approximate* limit, and so exceed it by their number.',
    ...groups.flatMap((group) => [`## ${/^\/\* ([^.:]*)/.exec(group)![1]!}`, tableOf(limitsIn(group), all)]),
    '## Limits of single features',
    tableOf(others, all),
  ]);
}
