// Runs, captions and the bookmarks that they point to.
import { Bookmark, BuilderElement, InternalHyperlink, Paragraph, StringContainer, Tab, TextRun } from 'docx';
import type { IRunOptions, ParagraphChild, XmlComponent } from 'docx';
import { directedPieces, type Figure, type Run, type Table } from '../model';

/** The bookmarks of tables and figures, by their ids, which are too long for Word. */
export type Bookmarks = Map<string, string>;

export const referenceBookmark = (number: number): string => `_Reference${number}`;

function separatorOf(character: string): TextRun {
  return character === '\t' ? new TextRun({ children: [new Tab()] }) : new TextRun({ break: 1 });
}

/** Text is never among a run's `children`, where the library takes a word such as "CURRENT" for a field. */
export function textRuns(whole: string, options: IRunOptions = {}): TextRun[] {
  return whole
    .split(/(\r\n?|[\n\t])/)
    .flatMap((part, at) =>
      at % 2 === 1
        ? separatorOf(part)
        : directedPieces(part).map(
            ({ text, isRightToLeft }) => new TextRun({ ...options, text, rightToLeft: isRightToLeft || undefined }),
          ),
    );
}

/** In the long form, because pandoc drops the text of the library's simple fields. */
function field(instruction: string, text: string): TextRun[] {
  const mark = (type: string) =>
    new BuilderElement({ name: 'w:fldChar', attributes: { type: { key: 'w:fldCharType', value: type } } });
  const runOf = (child: XmlComponent) => new TextRun({}).addChildElement(child) as TextRun;
  const start = [mark('begin'), new StringContainer('w:instrText', instruction), mark('separate')];
  return [...start.map(runOf), ...textRuns(text), runOf(mark('end'))];
}

function childrenOf({ kind, text, reference, target }: Run, bookmarks: Bookmarks): ParagraphChild[] {
  const bookmark = bookmarks.get(target ?? '');
  switch (kind) {
    case 'emphasis':
      return textRuns(text, { italics: true });
    case 'strong':
      return textRuns(text, { bold: true });
    case 'footnoteMark':
      return textRuns(text, { superScript: true });
    case 'gap':
      return textRuns(text, { highlight: 'yellow', highlightComplexScript: false });
    case 'citation':
      return [new InternalHyperlink({ anchor: referenceBookmark(reference!), children: textRuns(text) })];
    case 'crossReference':
      return bookmark ? field(`REF ${bookmark} \\h \\* MERGEFORMAT`, text) : textRuns(text);
    default:
      return textRuns(text);
  }
}

export const runsOf = (runs: Run[] | undefined, bookmarks: Bookmarks): ParagraphChild[] =>
  (runs ?? []).flatMap((run) => childrenOf(run, bookmarks));

/** Its number is a field, so Word counts on when the authors add a table or a figure. */
export function captionOf({ id, label, caption }: Table | Figure, bookmarks: Bookmarks, keepNext: boolean): Paragraph {
  const [, name, prefix, number] = /^(\w+) (S?)(\d+)$/.exec(label) ?? [];
  const children = name
    ? [new TextRun(`${name} ${prefix}`), ...field(`SEQ ${name} \\* ARABIC`, number!)]
    : textRuns(label);
  return new Paragraph({
    style: 'Caption',
    keepNext,
    children: [new Bookmark({ id: bookmarks.get(id)!, children }), new TextRun('. '), ...runsOf(caption, bookmarks)],
  });
}

export const continuedCaption = (label: string, keepNext: boolean): Paragraph =>
  new Paragraph({ style: 'Caption', keepNext, children: textRuns(`${label} (continued)`) });
