// A grid with where it came from, and its cells as excerpts for the reader of printed numbers. Pure.
import type { Passage, Rectangle } from '../passage';
import type { Excerpt, Glyph, Headings } from '../printed/excerpt';
import { termsIn, type Term } from '../printed/terms';
import { UNKNOWN, type Span } from '../printed/tokens';
import { shapeOf, type Cell, type Grid } from './grid';

export type GridSource = {
  grid: Grid;
  /** The text that the cells' spans are in. */
  text: string;
  /** Missing for pasted text. */
  paper?: {
    sha256: string;
    glyphs: Map<number, Glyph>;
    conventions: Term[];
    /** Identifies the table, so that a reply holds for single selections from it too. */
    scope: string;
    passageOf: (cell: Cell) => Passage;
    /** Data URLs of the table, and of a cell with its surroundings. */
    picture: () => Promise<string>;
    pictureOf: (cell: Cell) => Promise<string>;
    /** In fractions of the table's picture. */
    placeOf: (cell: Cell) => Rectangle;
  };
};

const offsetsOfUnknown = (text: string, { start, end }: Span) =>
  [...text.slice(start, end).matchAll(new RegExp(UNKNOWN, 'g'))].map(({ index }) => start + index);

function headingsOf({ grid, paper }: GridSource, row: number, column: number, table: string): Headings {
  const labels = grid.rows[row]!.headings.map(({ text }) => text);
  const own = labels.at(-1) ?? '';
  return {
    row: termsIn(own)[0] ? own : labels.join(' '),
    rowsAbove: labels
      .slice(0, -1)
      .reverse()
      .map((label) => ({ label, isSection: true })),
    column: [...grid.columns[column]!.headings.map(({ text }) => text).reverse(), grid.corner].filter(Boolean),
    table,
    scope: paper?.scope ?? 'table pasted',
  };
}

/** As in “0.80, 1.51”, which its cell encloses as brackets would. */
const isBareInterval = ({ text }: Cell) => shapeOf(text) === 'bounds' && !/[([]/.test(text);

/** What the reader quotes from the cell's excerpt, as it is printed. */
export const quoteIn = (cell: Cell, quote: string): string =>
  isBareInterval(cell) ? quote.replace(/[()]/g, '') : quote;

/** An excerpt has its cell in one piece, followed by examples of the table's decimal signs, which say what 1,234 is. */
export function excerptsOf(source: GridSource): (row: number, column: number) => Excerpt {
  const { grid, paper } = source;
  const numbers = grid.cells.flatMap((cells) => cells.map((cell) => cell?.text)).join('\t');
  const examples = [/\d[.·]\d\d?(?!\d)/, /\d,\d\d?(?![\d.·])|\b0,\d/].map((pattern) => pattern.exec(numbers)?.[0]);
  const lines = grid.rows.map(({ headings }, at) =>
    [headings.at(-1), ...grid.cells[at]!].map((cell) => cell?.text).join('\t'),
  );
  const headings = grid.columns.map((track) => track.headings.map((cell) => cell.text).join(' ')).join('\t');
  const table = [grid.corner, headings, ...lines, grid.notes].join('\n');
  return (row, column) => {
    const cell = grid.cells[row]![column]!;
    const own = isBareInterval(cell) ? `(${cell.text})` : cell.text;
    // Two tabs keep a dash apart from the next number.
    const text = `\t${[own, ...examples].join('\t\t')}`;
    const span = { start: 1, end: 1 + own.length };
    const origins = cell.spans.flatMap((each) => offsetsOfUnknown(source.text, each));
    const glyphs = offsetsOfUnknown(text, span).flatMap((offset, at): [number, Glyph][] => {
      const glyph = paper?.glyphs.get(origins[at]!);
      return glyph ? [[offset, glyph]] : [];
    });
    const around = headingsOf(source, row, column, table);
    return {
      ...span,
      text,
      paper: {
        glyphs: new Map(glyphs),
        conventions: paper?.conventions ?? [],
        isBeside: () => false,
        headingsAt: () => around,
      },
    };
  };
}
