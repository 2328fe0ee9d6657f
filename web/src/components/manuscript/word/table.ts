import { BorderStyle, Paragraph, Table as WordTable, TableCell, TableLayoutType, TableRow, WidthType } from 'docx';
import { isSubheading, type Row, type Table } from '../model';
import { CELL_MARGIN, cellsIn, needsOf, partsOf, widthsOf } from './columns';
import { TABLE_POINTS, textWidth } from './styles';
import { captionOf, continuedCaption, runsOf, textRuns, type Bookmarks } from './text';

const RULE = { style: BorderStyle.SINGLE, size: 6, color: '000000' };
const HAIRLINE = { style: BorderStyle.SINGLE, size: 2, color: 'BBBBBB' };
const NONE = { style: BorderStyle.NONE, size: 0, color: 'auto' };
/** A row with a longer cell may be taller than a page, and Word would cut off what does not fit. */
const LONGEST_UNSPLIT_CELL = 400;
/** A table of no more rows stays on one page. In any table, the last row stays with the notes. */
const FEW_ROWS = 8;

export const needsLandscape = (table: Table): boolean =>
  !!table.wide || partsOf(needsOf(table, TABLE_POINTS), textWidth(false)).length > 1;

function partOf(table: Table, columns: number[], widths: number[], bookmarks: Bookmarks): WordTable {
  function rowOf(row: Row, isHead: boolean): TableRow {
    const isHeading = isHead || isSubheading(row, table);
    const cells = cellsIn(row, columns);
    const isShort = cells.every(({ runs }) => runs.map(({ text }) => text).join('').length <= LONGEST_UNSPLIT_CELL);
    const isKept = row === table.rows.at(-1) ? table.footnotes.length > 0 : table.rows.length <= FEW_ROWS;
    const keepNext = isHeading || (isShort && isKept);
    const children = cells.map(
      ({ runs, span }) =>
        new TableCell({
          columnSpan: span > 1 ? span : undefined,
          borders: row === table.head.at(-1) ? { bottom: RULE } : undefined,
          children: [
            new Paragraph({
              style: isHeading ? 'TableHeading' : 'TableText',
              keepNext,
              children: runsOf(runs, bookmarks),
            }),
          ],
        }),
    );
    return new TableRow({ children, tableHeader: isHead || undefined, cantSplit: isShort });
  }
  return new WordTable({
    layout: TableLayoutType.FIXED,
    width: { type: WidthType.DXA, size: widths.reduce((total, width) => total + width) },
    columnWidths: widths,
    margins: { top: 40, bottom: 40, left: CELL_MARGIN, right: CELL_MARGIN },
    borders: { top: RULE, bottom: RULE, insideHorizontal: HAIRLINE, left: NONE, right: NONE, insideVertical: NONE },
    rows: [...table.head.map((row) => rowOf(row, true)), ...table.rows.map((row) => rowOf(row, false))],
  });
}

/** With its caption and notes. Columns that do not fit the page follow as a continued table. */
export function tableOf(table: Table, isLandscape: boolean, bookmarks: Bookmarks): (Paragraph | WordTable)[] {
  const needs = needsOf(table, TABLE_POINTS);
  const parts = partsOf(needs, textWidth(isLandscape)).flatMap((columns, at) => {
    const widths = widthsOf(
      columns.map((column) => needs[column]!),
      textWidth(isLandscape),
    );
    const caption = at === 0 ? captionOf(table, bookmarks, true) : continuedCaption(table.label, true);
    return [caption, partOf(table, columns, widths, bookmarks)];
  });
  const notes = table.footnotes.map(({ mark, runs }) => [
    ...(mark ? [...textRuns(mark, { superScript: true }), ...textRuns(' ')] : []),
    ...runsOf(runs, bookmarks),
  ]);
  // A table has no space after it, so one without notes gets an empty one.
  return [
    ...parts,
    ...(notes.length > 0 ? notes : [[]]).map((children) => new Paragraph({ style: 'TableNote', children })),
  ];
}
