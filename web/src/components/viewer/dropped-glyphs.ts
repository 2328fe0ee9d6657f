// Signs that are drawn but missing from a page's text: pdf.js drops a glyph stored as white space or a soft hyphen.
import { AnnotationMode, OPS, type PDFPageProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';

type Drawn = { stored: string; font: string };

/** How many letters and digits on each side identify a place. */
const CONTEXT = 8;
const LETTER_OR_DIGIT = /[A-Za-z\d]/g;

async function drawnOn(page: PDFPageProxy): Promise<Drawn[]> {
  const { fnArray, argsArray } = await page.getOperatorList({ annotationMode: AnnotationMode.DISABLE });
  let font = '';
  return fnArray.flatMap((operator, at) => {
    if (operator === OPS.setFont) [font] = argsArray[at] as [string];
    if (operator !== OPS.showText) return [];
    const [glyphs] = argsArray[at] as [(number | { unicode: string })[]];
    return glyphs.flatMap((glyph) =>
      typeof glyph === 'number' || glyph.unicode === ' ' ? [] : { stored: glyph.unicode, font },
    );
  });
}

/** By the offset in `text` of the number that each precedes. `font` is pdf.js's name. */
export async function droppedGlyphs(page: PDFPageProxy, text: string): Promise<Map<number, Drawn>> {
  const drawn = await drawnOn(page);
  // Some programs store the spaces of their text fonts as tabs.
  const textFonts = new Set(drawn.filter(({ stored }) => /[aeio0]/.test(stored)).map(({ font }) => font));
  const isDropped = ({ stored, font }: Drawn) =>
    stored === '\u00ad' || (/^[\t-\r]$/.test(stored) && !textFonts.has(font));
  const places = new Map<number, Drawn>();
  let all = '';
  for (const [at, glyph] of drawn.entries()) {
    if (isDropped(glyph) && /^\.?\d/.test(`${drawn[at + 1]?.stored}${drawn[at + 2]?.stored}`))
      places.set(all.length, glyph);
    all += glyph.stored.match(LETTER_OR_DIGIT)?.join('') ?? '';
  }
  const kept = [...text.matchAll(LETTER_OR_DIGIT)];
  const keptText = kept.join('');
  const dropped = new Map<number, Drawn>();
  let shift = 0;
  for (const [place, glyph] of places) {
    // The text lacks what is drawn outside the page, so a place can only move towards the start.
    const start = Math.max(place - CONTEXT, 0);
    const found = keptText.lastIndexOf(all.slice(start, place + CONTEXT), start - shift);
    if (found < 0) continue;
    shift = start - found;
    const { index } = kept[place - shift]!;
    dropped.set(text[index - 1] === '.' ? index - 1 : index, glyph);
  }
  return dropped;
}
