// The page and the named styles. Authors restyle the whole file by changing these in Word.
import { AlignmentType, convertMillimetersToTwip as twips, LevelFormat, PageOrientation } from 'docx';
import type { INumberingOptions, IStylesOptions } from 'docx';

const A4 = { width: twips(210), height: twips(297) };
const MARGIN_MM = 20;
const MARGIN = twips(MARGIN_MM);
const LANDSCAPE_MARGIN = twips(18);
export const TEXT_WIDTH_MM = 210 - 2 * MARGIN_MM;

/** In twentieths of a point, like all lengths here. */
export const textWidth = (isLandscape: boolean): number =>
  isLandscape ? A4.height - 2 * LANDSCAPE_MARGIN : A4.width - 2 * MARGIN;

export function pageOf(isLandscape: boolean) {
  const margin = isLandscape ? LANDSCAPE_MARGIN : MARGIN;
  return {
    size: { ...A4, orientation: isLandscape ? PageOrientation.LANDSCAPE : PageOrientation.PORTRAIT },
    margin: { top: margin, bottom: margin, left: margin, right: margin, footer: twips(9) },
  };
}

export const TABLE_POINTS = 9;

const halfPoints = (points: number) => 2 * points;
const SINGLE = 240;

const heading = (points: number, outlineLevel: number, italics = false) => ({
  run: { size: halfPoints(points), bold: true, italics, color: '000000' },
  paragraph: { keepNext: true, keepLines: true, outlineLevel, spacing: { before: 26 * points, after: 100 } },
});

export const STYLES: IStylesOptions = {
  default: {
    document: { run: { font: 'Times New Roman', size: halfPoints(11), language: { value: 'en-GB' } } },
    title: { run: { size: halfPoints(18), bold: true }, paragraph: { spacing: { after: 240 } } },
    heading1: heading(14, 0),
    heading2: heading(12, 1),
    heading3: heading(11, 2, true),
    listParagraph: { paragraph: { spacing: { after: 80, line: 276 } } },
  },
  paragraphStyles: [
    { id: 'Normal', name: 'Normal', quickFormat: true },
    ...[
      { id: 'BodyText', name: 'Body Text', paragraph: { spacing: { after: 140, line: 300 } } },
      {
        id: 'Caption',
        name: 'caption',
        run: { size: halfPoints(10) },
        paragraph: { keepLines: true, spacing: { before: 120, after: 160, line: SINGLE } },
      },
      {
        id: 'Figure',
        name: 'Figure',
        paragraph: {
          keepNext: true,
          alignment: AlignmentType.CENTER,
          spacing: { before: 120 },
        },
      },
      { id: 'TableText', name: 'Table Text', run: { size: halfPoints(TABLE_POINTS) } },
      { id: 'TableHeading', name: 'Table Heading', run: { size: halfPoints(TABLE_POINTS), bold: true } },
      {
        id: 'TableNote',
        name: 'Table Note',
        run: { size: halfPoints(TABLE_POINTS) },
        paragraph: { contextualSpacing: true, spacing: { before: 80, after: 160 } },
      },
      {
        id: 'SourceCode',
        name: 'Source Code',
        run: { font: 'Courier New', size: halfPoints(9), noProof: true },
        paragraph: { spacing: { after: 160 } },
      },
      {
        id: 'Bibliography',
        name: 'Bibliography',
        run: { size: halfPoints(10) },
        paragraph: { spacing: { after: 80 } },
      },
      { id: 'Footer', name: 'footer', run: { size: halfPoints(9) }, paragraph: { alignment: AlignmentType.CENTER } },
    ].map((style) => ({ basedOn: 'Normal', quickFormat: true, ...style })),
  ],
};

const list = (reference: string, format: 'bullet' | 'decimal', text: string, left: number, hanging: number) => ({
  reference,
  levels: [{ level: 0, format, text, style: { paragraph: { indent: { left, hanging } } } }],
});

export const NUMBERING: INumberingOptions = {
  config: [
    list('bullets', LevelFormat.BULLET, '•', 560, 280),
    list('references', LevelFormat.DECIMAL, '%1.', 520, 520),
  ],
};
