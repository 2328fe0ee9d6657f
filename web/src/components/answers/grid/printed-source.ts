// The grid inside a box on a page of the open PDF.
import { findGrid } from '../../../rules/grid/find';
import { isValue, type Cell } from '../../../rules/grid/grid';
import { phrasesIn, phrasesOf } from '../../../rules/grid/phrases';
import type { GridSource } from '../../../rules/grid/source';
import type { Rectangle } from '../../../rules/passage';
import { Refusal } from '../../../rules/printed/doubt';
import type { OpenPdf } from '../../viewer/open-pdf';

/** Throws a Refusal if the box has no table. */
export async function printedSource({ view, sha256 }: OpenPdf, page: number, box: Rectangle): Promise<GridSource> {
  const area = await view.textIn(page, box);
  if (!area) throw new Refusal('There is no text here. If the table is only a picture, type its numbers.');
  const { text, paper } = area;
  const grid = findGrid(text, phrasesIn(phrasesOf(text, area.runs), area.box));
  const cells = [...grid.cells.flat(), ...[...grid.rows, ...grid.columns].flatMap(({ headings }) => headings)];
  // pdf.js may draw the page again while the grid is open, so the places are measured now.
  const places = new Map(cells.map((cell) => [cell, area.rectanglesOf(cell?.spans ?? [])]));
  const rectanglesOf = (cell: Cell) => places.get(cell)!;
  const { table = '', scope } = paper.headingsAt(
    cells.find((cell) => cell && isValue(cell.text))?.spans[0] ?? { start: 0, end: 0 },
  );
  // The caption and the notes count even if the box leaves them out.
  const outside = table.split('\n').filter((line) => !line.includes('\t') && !grid.notes.includes(line.trim()));
  const isLabel = (line: string) => cells.some((cell) => cell?.text.includes(line.trim().replace(/-$/, '')));
  return {
    grid: { ...grid, notes: [grid.notes, ...outside.filter((line) => !isLabel(line))].join('\n') },
    text,
    paper: {
      sha256,
      scope,
      glyphs: paper.glyphs,
      conventions: paper.conventions,
      passageOf: (cell) => ({ sha256, page, text: cell.text, rectangles: rectanglesOf(cell) }),
      picture: area.picture,
      pictureOf: (cell) => area.pictureOf(rectanglesOf(cell)),
      placeOf: (cell) => area.placeOf(rectanglesOf(cell)),
    },
  };
}
