// From a place in a text to the tokens there, with every unknown glyph and doubtful space settled. Pure.
import { ask, choicesOf, quoted, Refusal, type Replies } from './doubt';
import type { Term } from './terms';
import { isDash, overlaps, tokensOf, UNKNOWN, widened, type Span, type Token } from './tokens';

/** `id` is the same wherever a paper uses the glyph. `stored` is the character that the PDF gives for it. */
export type Glyph = { id: string; stored: string };

export type Headings = {
  /** The label of the row, or the sentence. */
  row: string;
  /** The labels of the table's earlier rows, nearest first. A section has no numbers. */
  rowsAbove?: { label: string; isSection: boolean }[];
  caption?: string;
  /** Nearest first. */
  column: string[];
  /** The headings that cannot span this column, because another on their line is nearer. */
  otherColumns?: string[];
  /** The table with its caption and notes. */
  table?: string;
  /** Identifies the table in its paper, or else the page's running text. */
  scope: string;
};

export type Paper = {
  /** By offset. */
  glyphs: Map<number, Glyph>;
  conventions: Term[];
  headingsAt: (span: Span) => Headings;
  /** Whether a cell is selected only because a drag down a column takes whole lines. */
  isBeside: (span: Span) => boolean;
};

/** Typed and pasted text has no `paper`. */
export type Excerpt = Span & { text: string; paper?: Paper };

export const wholeText = (text: string): Excerpt => ({ text, start: 0, end: text.length });

/** Spells out ligatures only: full normalisation would turn 10² into 102. */
export const readable = (text: string): string =>
  text
    .replace(/[\ufb00-\ufb06]/g, (ligature) => ligature.normalize('NFKC'))
    .replace(/[\s\p{Cc}]+/gu, (space) => ['\n', '\t'].find((kept) => space.includes(kept)) ?? ' ')
    .trim();

const SIGNS = { '−': '− (minus or dash)', '±': '±', '=': '=', '.': 'Decimal point', '*': 'Footnote mark' };
const UNREADABLE = 'This has a sign that cannot be read. Type the number as it is printed.';

/** The offset of the first unknown glyph that bears on the selected numbers. */
function nextGlyph(text: string, selection: Span, glyphs: Paper['glyphs']): number | undefined {
  const { start, end } = widened(tokensOf(text), selection);
  // A glyph between two numbers is no sign of the second, unless it leads a number elsewhere.
  const leads = ({ id }: Glyph) =>
    [...glyphs].some(([at, other]) => other.id === id && /(?:[\t([]|to )$/.test(text.slice(Math.max(at - 3, 0), at)));
  return [...glyphs].find(
    ([at, glyph]) =>
      text[at] === UNKNOWN && at < end && (at >= start || (!text.slice(at + 1, start).trim() && leads(glyph))),
  )?.[0];
}

function withGlyphs(excerpt: Excerpt, replies: Replies): string {
  const glyphs = excerpt.paper?.glyphs ?? new Map<number, Glyph>();
  let { text } = excerpt;
  for (let at; (at = nextGlyph(text, excerpt, glyphs)) !== undefined;) {
    const { id, stored } = glyphs.get(at)!;
    const [before, after] = [/(?:[\d.·]+ ?)?$/.exec(text.slice(0, at))![0], /^\s?[\d.·]*/.exec(text.slice(at + 1))![0]];
    const itself = /[!-~–]/.test(stored) && !(stored in SIGNS) ? [{ id: stored, label: stored }] : [];
    if (/[\s\u00ad]/.test(stored)) itself.push({ id: ' ', label: 'Nothing' });
    const sign = ask(replies, {
      id: `glyph ${id}`,
      text: `Which sign is printed at the box in ${quoted(`${before}□${after}`)}?`,
      choices: [...choicesOf(SIGNS), ...itself, { id: 'other', label: 'Something else' }],
      isRemembered: true,
    });
    if (sign === 'other') throw new Refusal(UNREADABLE);
    text = text.replaceAll(UNKNOWN, (unknown, offset: number) => (glyphs.get(offset)?.id === id ? sign : unknown));
  }
  return text;
}

/** 62 139 may be two cells. 12 045 cannot be, nor a number that brackets or a fraction enclose. */
function splitAtSpaces(token: Token, text: string, replies: Replies): Token[] {
  if (token.kind !== 'number' || !/\d [\d.]/.test(token.text)) return [token];
  const joined = [{ ...token, text: token.text.replaceAll(' ', '') }];
  const isEnclosed =
    /(?:[/([=]|of) ?$/.test(text.slice(0, token.start)) && /^ ?(?:[)\]\p{L}]|\([\d.·]+%)/u.test(text.slice(token.end));
  if (!/ [1-9.]/.test(token.text) || (isEnclosed && /^\d+ \d{3}$/.test(token.text))) return joined;
  const parts = token.text.split(/ (?!0)/);
  const reply = ask(replies, {
    id: `space ${token.start} ${token.text}`,
    text: `Is ${quoted(token.text)} one number or several?`,
    choices: choicesOf({ one: joined[0]!.text, several: parts.join(' and ') }),
  });
  if (reply === 'one') return joined;
  let end = token.end - token.text.length - 1;
  return parts.map((part, at) => {
    const start = end + 1;
    end = start + part.length;
    return { ...(at === 0 ? token : { kind: 'number', start }), text: part.replaceAll(' ', ''), end };
  });
}

/** `text` is the excerpt's, with the signs that the user named. */
export function selectedTokens(excerpt: Excerpt, replies: Replies): { text: string; tokens: Token[] } {
  const text = withGlyphs(excerpt, replies);
  const all = tokensOf(text);
  // A double click leaves out the percent sign.
  const { end } = widened(all, excerpt);
  const isSelected = (token: Token) =>
    (overlaps(token, excerpt) || (token.text === '%' && token.start === end)) &&
    (token.text === '\n' || !excerpt.paper?.isBeside(token));
  const tokens = all
    .filter(isSelected)
    .flatMap((token) => splitAtSpaces(token, text, replies))
    .filter(isSelected);
  if (tokens.some((token) => token.kind !== 'mark' && token.text.includes(UNKNOWN))) throw new Refusal(UNREADABLE);
  // In a quote, the dash of 18–65 would read as the sign of 65.
  while (tokens[0] && (isDash(tokens[0].text) || tokens[0].kind === 'break')) tokens.shift();
  return { text, tokens };
}
