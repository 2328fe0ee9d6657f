// The text of a page as it is printed, from the characters, positions and fonts that the PDF stores. Pure.
import type { Glyph } from '../../rules/printed/excerpt';
import { isDash, tokensOf, UNKNOWN, withUsualSigns, type Token } from '../../rules/printed/tokens';
import { areColumns, areFarApart, endOf, findScripts, type Run } from './runs';

export type StoredPage = { text: string; runs: Run[] };
/** A symbol font has single signs only, in the whole paper. */
export type Font = { id: string; isSymbolic: boolean };
export type FontAt = (offset: number) => Font | undefined;

/** In `text`, 1·2 with footnote 3 is “1·2^3”, an unknown sign is “�”, and tabs separate columns. */
export type PrintedPage = {
  text: string;
  tokens: Token[];
  /** These two have offsets into `text`. */
  runs: Run[];
  glyphs: Map<number, Glyph>;
  /** The offset into `text` for each stored offset, and for the end. */
  offsets: number[];
};

type Character = { text: string; prefix: string; isScript?: boolean; glyph?: Glyph };

const WITHOUT_CHARACTER = /(?!\s)[\p{Cc}\p{Co}\ufffd]/u;
/** What symbol fonts store for their signs: 6 for ±, 2 for −, e for a dash, ¼ for =. */
const MISNAMED = /[A-Za-z!"#$&'?@\\^_`{|}~¡-¦¨-¯¼-ÖØ-ÿ]/;
const NUMBER_FOLLOWS = /^\s?(?:[-−–\p{Cc}\p{Co}] ?)?[.·]?\d/u;

function markScripts(characters: Character[], { text, runs }: StoredPage): void {
  for (const { start, end, isRaised } of findScripts(runs)) {
    const script = text.slice(start, end);
    if (!/[\p{L}\d]/u.test(script)) continue;
    for (const character of characters.slice(start, end))
      Object.assign(character, { isScript: true, text: character.text.trim() });
    if (/\d/.test(script) && (isRaised || !/\p{L}/u.test(text.charAt(start - 1)))) characters[start]!.prefix = '^';
    if (/^[-−–]?\d/.test(text.slice(end, end + 2))) characters[end]!.prefix = ' ';
  }
}

function markColumns(characters: Character[], { text, runs }: StoredPage): void {
  for (const [at, after] of runs.entries()) {
    const before = runs[at - 1];
    if (!before || text.slice(endOf(before), after.start).includes('\n') || !areColumns(runs, before, after)) continue;
    // A table may align its minus signs far from their digits.
    const isEmptyCell =
      isDash(before.text) && areFarApart(before, after) && (before.cell !== after.cell || before.text !== '−');
    for (const space of characters.slice(endOf(before), after.start)) space.text = '';
    const first = characters[after.start]!;
    first.prefix = (isEmptyCell ? '\t\t' : '\t') + first.prefix.trim();
  }
}

/** Whether a character of a symbol font stands where the sign that it is stored as makes no sense. */
function isOutOfPlace(stored: string, before: string, after: string, endsCell: boolean): boolean {
  if (/\d/.test(stored)) return true;
  // A rare font may also hold a heading, such as an italic n.
  if (!NUMBER_FOLLOWS.test(after) || (endsCell && !/\d ?$/.test(before))) return false;
  if (/[,.)]/.test(stored)) return !/[\p{L}\d%)]$/u.test(before);
  if (/[+:]/.test(stored)) return /\d ?$/.test(before);
  return stored === '–' ? /\d $/.test(before) && after.startsWith(' ') : MISNAMED.test(stored);
}

function markGlyphs(characters: Character[], { text, runs }: StoredPage, fontAt: FontAt): void {
  /** A lone digit that touches a number in another font. */
  function isForeignDigit(run: Run, next: Run | undefined): boolean {
    if (!/^\d$/.test(run.text) || next?.start !== endOf(run) || characters[next.start]!.prefix) return false;
    const [own, other] = [fontAt(run.start), fontAt(next.start)];
    return /^\.?\d/.test(next.text) && (!own || (own !== other && !other?.isSymbolic));
  }
  for (const [index, run] of runs.entries()) {
    const font = fontAt(run.start);
    for (const { 0: stored, index: within } of run.text.matchAll(/\S/gu)) {
      const at = run.start + within;
      const [before, after] = [text.slice(Math.max(at - 2, 0), at), text.slice(at + stored.length, at + 8)];
      const endsCell =
        after.startsWith('\n') || characters.slice(at + 1, at + 3).some(({ prefix }) => prefix.includes('\t'));
      const isUnknown = WITHOUT_CHARACTER.test(stored)
        ? NUMBER_FOLLOWS.test(after)
        : !characters[at]!.isScript &&
          ((font?.isSymbolic && isOutOfPlace(stored, before, after, endsCell)) || isForeignDigit(run, runs[index + 1]));
      if (!isUnknown) continue;
      // Without the font, a reply cannot be trusted for any other place.
      const glyph = { id: `${font?.id ?? `${text.length}@${at}`} ${stored.codePointAt(0)}`, stored };
      Object.assign(characters[at]!, { text: UNKNOWN, glyph: characters[at]!.isScript ? undefined : glyph });
      if (stored.length > 1) characters[at + 1]!.text = '';
    }
  }
}

/** A font of footnote marks has its raised digits at full size on the baseline, so digits in two fonts are unreadable. */
function markFontChanges(characters: Character[], { runs }: StoredPage, fontAt: FontAt): void {
  for (const [at, after] of runs.entries()) {
    const before = runs[at - 1];
    if (!before || endOf(before) !== after.start || !/\d[.,]?$/.test(before.text) || !/^\d/.test(after.text)) continue;
    const [last, first] = [characters[after.start - 1]!, characters[after.start]!];
    const font = fontAt(after.start);
    if (!last.glyph && !first.glyph && !first.isScript && (!font || font !== fontAt(before.start)))
      first.prefix ||= UNKNOWN;
  }
}

/** `dropped` has the glyphs that the stored text lacks, by the offset that they precede. */
export function printedPage(page: StoredPage, fontAt: FontAt, dropped?: Map<number, Glyph>): PrintedPage {
  const characters = withUsualSigns(page.text)
    .split('')
    .map((text): Character => ({ text, prefix: '' }));
  markScripts(characters, page);
  markColumns(characters, page);
  markGlyphs(characters, page, fontAt);
  markFontChanges(characters, page, fontAt);
  let text = '';
  const offsets: number[] = [];
  const glyphs = new Map<number, Glyph>();
  for (const [at, character] of characters.entries()) {
    offsets.push(text.length);
    text += character.prefix;
    const missing = dropped?.get(at);
    if (missing) {
      glyphs.set(text.length, missing);
      text += UNKNOWN;
    }
    text += character.text;
    if (character.glyph) glyphs.set(text.length - 1, character.glyph);
  }
  offsets.push(text.length);
  const runs = page.runs.map((run) => {
    const start = offsets[run.start]! + characters[run.start]!.prefix.length;
    return { ...run, start, text: text.slice(start, offsets[endOf(run)]) };
  });
  return { text, tokens: tokensOf(text), runs, glyphs, offsets };
}
