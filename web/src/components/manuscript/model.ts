// The daemon's manuscript, and what its writers share.
import type { Schemas } from '@evidenced/client';

export type Manuscript = Schemas['Manuscript'];
export type Parts = Schemas['ManuscriptParts'];
export type Section = Manuscript['sections'][number];
export type Reference = Manuscript['references'][number];
export type Block = Section['blocks'][number];
export type Table = NonNullable<Block['table']>;
export type Figure = NonNullable<Block['figure']>;
export type Row = Table['rows'][number];
export type Run = Table['caption'][number];

export const sectionsOf = ({ paper, supplement }: Parts): Section[] => [...paper.sections, ...supplement.sections];

export const figuresOf = (sections: Section[]): Figure[] =>
  sections.flatMap(({ blocks }) => blocks.flatMap(({ figure }) => figure ?? []));

/** True in a draft that was read with `withFigures=false`. */
export const lacksDrawing = ({ pages }: Figure): boolean => pages.some(({ svg }) => !svg);

function runsOf({ runs = [], table, figure }: Block): Run[] {
  const parts = table ? [...[...table.head, ...table.rows].flatMap(({ cells }) => cells), ...table.footnotes] : [];
  return [...runs, ...((table ?? figure)?.caption ?? []), ...parts.flatMap((part) => part.runs)];
}

/** This section repeats the checks, which count for themselves. */
export const listsFindings = ({ id }: Section): boolean => id === 'open-findings';

export const gapsOf = (section: Section): Run[] =>
  listsFindings(section) ? [] : section.blocks.flatMap(runsOf).filter(({ kind }) => kind === 'gap');

/** A row of one cell across a table's columns. */
export const isSubheading = (row: Row, table: Table): boolean => row.cells.length === 1 && table.columnCount > 1;

export const doiUrl = (doi: string): string => `https://doi.org/${doi.split('/').map(encodeURIComponent).join('/')}`;

/** What XML forbids, and the controls that would reverse the text after a name. */
const UNPRINTABLE = /[^\P{Cc}\t\n]|[\p{Cs}\uFFFE\uFFFF\u202A-\u202E\u2066-\u2069]/gu;

export const printable = (text: string): string => text.replace(/\r\n?/g, '\n').replace(UNPRINTABLE, '');

const LETTER = String.raw`[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Syriac}\p{sc=Thaana}\p{sc=Nko}]`;
const RIGHT_TO_LEFT = new RegExp(String.raw`(${LETTER}(?:[\p{M}\p{Join_C} :'"،؛؟ـ-]*${LETTER})*\p{M}*)`, 'u');
const LEFT_TO_RIGHT_MARK = '\u200E';

/** Printable pieces of one direction. A mark after a right-to-left name keeps its year and citation on its right. */
export const directedPieces = (text: string): { text: string; isRightToLeft: boolean }[] =>
  printable(text)
    .split(RIGHT_TO_LEFT)
    .map((piece, at) => ({
      text: at > 0 && at % 2 === 0 ? LEFT_TO_RIGHT_MARK + piece : piece,
      isRightToLeft: at % 2 === 1,
    }))
    .filter((piece) => piece.text);

export const shownText = (text: string): string =>
  directedPieces(text)
    .map((piece) => piece.text)
    .join('');

/** Of one of its pages. */
export const altText = ({ alt, pages }: Figure, at: number): string =>
  printable(pages.length === 1 ? alt : `${alt} Page ${at + 1} of ${pages.length}.`);
