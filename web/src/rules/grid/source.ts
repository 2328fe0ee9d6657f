// A grid with where it came from, and its cells as excerpts for the reader of printed numbers. Pure.
import type { Passage, Rectangle } from '../passage';
import type { Excerpt, Glyph, Headings } from '../printed/excerpt';
import { termsIn, type Term } from '../printed/terms';
import { UNKNOWN, type Span } from '../printed/tokens';
import type { Cell, Grid } from './grid';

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
    column: [...grid.columns[column]!.headings.map(({ text }) => text).reverse(), grid.corner].filter(Boolean),
    table,
    scope: paper?.scope ?? 'pasted',
  };
}

/** All excerpts share one text with every cell in one piece. Two tabs part the cells, so that no dash joins the next. */
export function excerptsOf(source: GridSource): (row: number, column: number) => Excerpt {
  const { grid, paper } = source;
  const glyphs = new Map<number, Glyph>();
  let text = '';
  const spans = grid.cells.map((cells) =>
    cells.map((cell) => {
      const start = text.length + 2;
      text += `\t\t${cell?.text ?? ''}`;
      const span = { start, end: text.length };
      const origins = cell?.spans.flatMap((each) => offsetsOfUnknown(source.text, each)) ?? [];
      for (const [at, offset] of offsetsOfUnknown(text, span).entries()) {
        const glyph = paper?.glyphs.get(origins[at]!);
        if (glyph) glyphs.set(offset, glyph);
      }
      return span;
    }),
  );
  const headings = [...grid.columns, ...grid.rows].map((track) => track.headings.map((cell) => cell.text).join('\t'));
  const table = [grid.corner, ...headings, grid.notes].join('\n');
  return (row, column) => ({
    ...spans[row]![column]!,
    text,
    paper: {
      glyphs,
      conventions: paper?.conventions ?? [],
      isBeside: () => false,
      headingsAt: () => headingsOf(source, row, column, table),
    },
  });
}
