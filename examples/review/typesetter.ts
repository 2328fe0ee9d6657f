// Sets text on one PDF page, and remembers where each line is, so that quotes can point at it.
import { createHash } from 'node:crypto';
import { grayscale, PDFDocument, StandardFonts, type PDFFont, type PDFPage } from '@cantoo/pdf-lib';
import type { Schemas } from '@evidenced/client';

/** In points, measured from the top left corner. */
export const PAGE = { width: 480, height: 720, margin: 40 };
const QUOTE_UNITS = 10_000;

type Style = { size?: number; bold?: boolean };
type Line = { text: string; x: number; y: number; size: number; font: PDFFont };
export type Paper = { bytes: Uint8Array; quote: (text: string) => Schemas['QuoteInput'] };

// The library's own width includes kerning, which it does not draw.
const widthOf = (text: string, font: PDFFont, size: number): number =>
  [...text].reduce((sum, character) => sum + font.widthOfTextAtSize(character, size), 0);

export class Typesetter {
  /** The baseline of the last line. */
  y = PAGE.margin / 2;
  readonly #lines: Line[] = [];

  private constructor(
    private readonly page: PDFPage,
    private readonly regular: PDFFont,
    private readonly bold: PDFFont,
  ) {}

  static async open(title: string): Promise<Typesetter> {
    // Without dates, each build gives the same bytes.
    const document = await PDFDocument.create({ updateMetadata: false });
    document.setTitle(title);
    const page = document.addPage([PAGE.width, PAGE.height]);
    return new Typesetter(
      page,
      document.embedStandardFont(StandardFonts.TimesRoman),
      document.embedStandardFont(StandardFonts.TimesRomanBold),
    );
  }

  text(text: string, x: number, y: number, { size = 10, bold }: Style = {}): void {
    const font = bold ? this.bold : this.regular;
    this.page.drawText(text, { x, y: PAGE.height - y, size, font });
    this.#lines.push({ text, x, y, size, font });
  }

  paragraph(text: string, { size = 10, bold }: Style = {}): void {
    const fits = (line: string) => widthOf(line, bold ? this.bold : this.regular, size) <= PAGE.width - 2 * PAGE.margin;
    const lines: string[] = [];
    for (const word of text.split(' '))
      lines.push(lines.length > 0 && fits(`${lines.at(-1)} ${word}`) ? `${lines.pop()} ${word}` : word);
    this.y += bold ? 9 : 3;
    for (const line of lines) this.text(line, PAGE.margin, (this.y += size * 1.25), { size, bold });
  }

  rule(x1: number, y1: number, x2: number, y2: number): void {
    this.page.drawLine({ start: { x: x1, y: PAGE.height - y1 }, end: { x: x2, y: PAGE.height - y2 }, thickness: 0.6 });
  }

  bar(x: number, bottom: number, width: number, height: number): void {
    this.page.drawRectangle({ x, y: PAGE.height - bottom, width, height, color: grayscale(0.7) });
  }

  /** Of the text's first occurrence, one for each line that it touches. */
  #rectangles(passage: string): Schemas['RectangleInput'][] {
    let start = this.#lines
      .map(({ text }) => text)
      .join(' ')
      .indexOf(passage);
    if (start < 0) throw new Error(`The paper does not say “${passage}”.`);
    const across = (points: number) => Math.round((points / PAGE.width) * QUOTE_UNITS);
    const down = (points: number) => Math.round((points / PAGE.height) * QUOTE_UNITS);
    return this.#lines.flatMap(({ text, x, y, size, font }) => {
      const offset = (at: number) => across(x + widthOf(text.slice(0, Math.max(0, at)), font, size));
      const [left, right] = [offset(start), offset(start + passage.length)];
      start -= text.length + 1;
      return right > left ? [{ x: left, y: down(y - size * 0.9), width: right - left, height: down(size * 1.2) }] : [];
    });
  }

  async close(): Promise<Paper> {
    const bytes = await this.page.doc.save();
    const sha256 = createHash('sha256').update(bytes).digest('hex');
    return { bytes, quote: (text) => ({ sha256, page: 1, text, rectangles: this.#rectangles(text) }) };
  }
}
