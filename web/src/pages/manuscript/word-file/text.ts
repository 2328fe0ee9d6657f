// The text of a Word file as if all tracked changes were accepted, with the element behind each character.
import type { Span } from '../../../rules/printed/tokens';
import { childrenOf, tooLarge, type Parts } from './parts';

/** `element` is a child of a run. */
export type Piece = Span & { element: Element };

/** A paragraph, a picture's alternative text, or a table row, in which a tab ends a cell and a line feed a paragraph. */
export type Block = { text: string; pieces: Piece[]; isPicture?: boolean };

const MOST_DEPTH = 200;
const MOST_CHARACTERS = 3_000_000;

/** Deleted text, formatting, and the second copy of a drawing. */
const UNREAD = new Set(['del', 'moveFrom', 'pPr', 'rPr', 'sdtPr', 'Fallback']);
const CHARACTERS: Record<string, string> = { tab: ' ', br: '\n', cr: '\n', noBreakHyphen: '-' };
/** In the font Symbol. */
const SYMBOLS: Record<string, string> = { F02D: '−', F03D: '=', F074: 'τ', F0D7: '·' };
const RAISED_DIGITS = '⁰¹²³⁴⁵⁶⁷⁸⁹';

export const attributeOf = (element: Element | undefined, name: string): string | undefined =>
  element?.getAttributeNS(element.namespaceURI, name) ?? undefined;

/** The element at this path of children. */
export const below = (element: Element | undefined, ...path: string[]): Element | undefined =>
  path.reduce((parent, name) => parent && childrenOf(parent, name)[0], element);

/** Word also stores a character of the font Symbol as text, in Unicode's private use area. */
const symbolOf = (character: string) => SYMBOLS[character.charCodeAt(0).toString(16).toUpperCase()] ?? character;

function textOf(element: Element): string {
  if (element.localName === 't') return element.textContent!.replace(/[\uF020-\uF0FF]/g, symbolOf);
  if (element.localName === 'sym') return SYMBOLS[attributeOf(element, 'char')?.toUpperCase() ?? ''] ?? '\ufffd';
  return Object.hasOwn(CHARACTERS, element.localName) ? CHARACTERS[element.localName]! : '';
}

class Reader {
  readonly blocks: Block[] = [];
  private block: Block = { text: '', pieces: [] };
  private pictures: Block[] = [];
  private length = 0;
  /** The line feed after a cell's paragraph waits for more text, because removing it would copy the whole row. */
  private lineEnd = '';

  end(): void {
    if (this.block.pieces.length > 0) this.blocks.push(this.block);
    for (const picture of this.pictures) this.blocks.push(picture);
    this.block = { text: '', pieces: [] };
    this.pictures = [];
    this.lineEnd = '';
  }

  read(element: Element, depth: number, isInRow: boolean): void {
    const name = element.localName;
    if (depth > MOST_DEPTH) throw tooLarge();
    if (UNREAD.has(name) || (name === 'tr' && below(element, 'trPr', 'del'))) return;
    if (name === 'r') return this.readRun(element);
    for (let child = element.firstElementChild; child; child = child.nextElementSibling)
      this.read(child, depth + 1, isInRow || name === 'tr');
    const isJoined = name === 'p' && below(element, 'pPr', 'rPr', 'del');
    if (name === 'tc') this.separate('\t', '');
    else if (name === 'p' && isInRow && !isJoined) this.separate(this.lineEnd, '\n');
    else if (name === 'tr' || (name === 'p' && !isJoined)) this.end();
  }

  private separate(written: string, waiting: string): void {
    this.block.text += written;
    this.lineEnd = waiting;
  }

  private add(block: Block, element: Element, text: string): Block {
    if ((this.length += text.length) > MOST_CHARACTERS) throw tooLarge();
    if (text) block.pieces.push({ start: block.text.length, end: block.text.length + text.length, element });
    block.text += text;
    return block;
  }

  private readRun(run: Element): void {
    // A raised citation must not lengthen the number before it.
    const isRaised = attributeOf(below(run, 'rPr', 'vertAlign'), 'val') === 'superscript';
    for (let child = run.firstElementChild; child; child = child.nextElementSibling) {
      const text = textOf(child);
      if (text) this.separate(this.lineEnd, '');
      this.add(this.block, child, isRaised ? text.replace(/\d/g, (digit) => RAISED_DIGITS[Number(digit)]!) : text);
      const isDrawing = child.localName === 'drawing' || child.localName === 'AlternateContent';
      const description = isDrawing && child.getElementsByTagNameNS('*', 'docPr')[0]?.getAttribute('descr');
      if (description) this.pictures.push(this.add({ text: '', pieces: [], isPicture: true }, child, description));
    }
  }
}

/** The body, the footnotes and the endnotes. */
export const storiesOf = (parts: Parts): Element[] =>
  [parts.root(parts.mainPath), parts.related('footnotes'), parts.related('endnotes')].filter((root) => !!root);

export function blocksOf(parts: Parts): Block[] {
  const reader = new Reader();
  for (const story of storiesOf(parts)) {
    reader.read(story, 0, false);
    reader.end();
  }
  return reader.blocks;
}
