// What only a paper's whole text shows: which fonts hold symbols, and how it reports its results.
import type { PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import type { Glyph } from '../../rules/printed/excerpt';
import { conventionsOf, type Term } from '../../rules/printed/terms';
import { droppedGlyphs } from './dropped-glyphs';
import type { Font, FontAt } from './printed-numbers';

/** Of a longer document, later pages are read when they are shown. */
const FIRST_PAGES = 40;

export type PageFonts = { text: string; fontAt: FontAt; dropped?: Map<number, Glyph> };

export class PaperText {
  conventions: Term[] = [];
  readonly #pdf: Pick<PDFDocumentProxy, 'numPages' | 'getPage'>;
  readonly #fonts = new Map<string, Font>();
  readonly #pages = new Map<number, PageFonts>();
  readonly #inspections = new Map<number, Promise<void>>();
  #firstPages?: Promise<void>;
  #isRead = false;

  constructor(pdf: Pick<PDFDocumentProxy, 'numPages' | 'getPage'>) {
    this.#pdf = pdf;
  }

  /** Never rejects: a damaged page has no fonts. */
  async read(page: number): Promise<void> {
    await (this.#firstPages ??= this.#readFirstPages());
    if (!this.#pages.has(page)) await this.#readPage(page);
  }

  /** Also finds the glyphs that the page's text lacks, which costs as much as drawing it. Never rejects. */
  inspect(page: number): Promise<void> {
    if (!this.#inspections.has(page))
      this.#inspections.set(
        page,
        this.#findDropped(page).catch(() => undefined),
      );
    return this.#inspections.get(page)!;
  }

  /** Missing until the page is read, or if its text layer has another `text`. */
  fontsOn(page: number, text: string): PageFonts | undefined {
    const read = this.#pages.get(page);
    return this.#isRead && read?.text.startsWith(text) ? read : undefined;
  }

  async #findDropped(page: number): Promise<void> {
    await this.read(page);
    const read = this.#pages.get(page)!;
    const dropped = new Map<number, Glyph>();
    for (const [offset, { font, stored }] of await droppedGlyphs(await this.#pdf.getPage(page), read.text))
      dropped.set(offset, { id: `${this.#fontOf(font, `${page}<${offset}`).id} ${stored.codePointAt(0)}`, stored });
    this.#pages.set(page, { ...read, dropped });
  }

  /** pdf.js numbers fonts in the order of loading, which varies. The `place` of first use does not. */
  #fontOf(name: string, place: string): Font {
    if (!this.#fonts.has(name)) this.#fonts.set(name, { id: place, isSymbolic: true });
    return this.#fonts.get(name)!;
  }

  async #readFirstPages(): Promise<void> {
    for (let page = 1; page <= Math.min(this.#pdf.numPages, FIRST_PAGES); page++) await this.#readPage(page);
    this.conventions = conventionsOf([...this.#pages.values()].map(({ text }) => text).join('\n'));
    this.#isRead = true;
  }

  async #readPage(number: number): Promise<void> {
    // The text layer uses the same options, so the offsets agree.
    const content = await Promise.resolve()
      .then(() => this.#pdf.getPage(number))
      .then((page) => page.getTextContent({ includeMarkedContent: true, disableNormalization: true }))
      .catch(() => undefined);
    const fonts = new Map<number, Font>();
    let text = '';
    for (const item of content?.items ?? []) {
      if (!('str' in item)) continue;
      if (item.str.trim()) {
        const font = this.#fontOf(item.fontName, `${number}:${text.length}`);
        font.isSymbolic &&= !/[A-Za-z]{3}|\d[.,·]\d|\d{3}|\d0/.test(item.str);
        fonts.set(text.length + item.str.search(/\S/), font);
      }
      text += item.str + (item.hasEOL ? '\n' : '');
    }
    this.#pages.set(number, { text, fontAt: (offset) => fonts.get(offset) });
  }
}
