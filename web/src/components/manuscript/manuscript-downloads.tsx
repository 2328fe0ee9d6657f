import { useState } from 'preact/hooks';
import { madeFrom } from '../exports/archive';
import { savedName } from '../exports/downloads';
import { IMAGE_TYPES } from '../exports/figure-files';
import { withCorrection } from './correction';
import { figuresArchive, wordFile, type Progress } from './downloads';
import { figuresOf, sectionsOf, type Manuscript, type Parts } from './model';
import { Download } from '../../ui/controls';

type Props = {
  parts: Parts;
  /** The response that `parts` was read from. */
  source: Blob;
  /** Loads both as one document. */
  whole: () => Promise<Manuscript>;
  /** Loads an archive of the Markdown and its figures: of the two parts, or of the one document. */
  markdown: (of: 'parts' | 'whole') => Promise<Blob>;
  versionName?: string;
};

export function ManuscriptDownloads({ parts, source, whole, markdown, versionName }: Props) {
  const [progress, setProgress] = useState<string>();
  const report: Progress = (figure, count) => setProgress(`Drawing figure ${figure} of ${count}…`);
  const drawn = async (file: Promise<Blob>) => madeFrom(source, await file.finally(() => setProgress(undefined)));
  const word = (document: Manuscript) => drawn(wordFile(withCorrection(document, parts.correction), undefined, report));
  const named = (title: string, type: string) => savedName([parts.paper.title, versionName, title], type);
  const sections = sectionsOf(parts);
  return (
    <>
      <div class="row">
        <Download kind="primary" name={named('Paper', 'docx')} load={() => word(parts.paper)}>
          Paper (Word)
        </Download>
        <Download name={named('Supplement', 'docx')} load={() => word(parts.supplement)}>
          Supplement (Word)
        </Download>
        <Download name={named('Paper and supplement', 'zip')} load={() => markdown('parts')}>
          Both (Markdown)
        </Download>
        {figuresOf(sections).length > 0 &&
          IMAGE_TYPES.map((type) => (
            <Download
              name={named(`Figures as ${type.toUpperCase()}`, 'zip')}
              load={() => drawn(figuresArchive(sections, type, report, parts.correction))}
            >
              Figures ({type.toUpperCase()})
            </Download>
          ))}
        {progress && <small role="status">{progress}</small>}
      </div>
      <div class="row tight">
        <small>Both in one document:</small>
        <Download kind="quiet" name={named('Manuscript', 'docx')} load={async () => word(await whole())}>
          Download Word
        </Download>
        <Download kind="quiet" name={named('Markdown', 'zip')} load={() => markdown('whole')}>
          Download Markdown
        </Download>
      </div>
    </>
  );
}
