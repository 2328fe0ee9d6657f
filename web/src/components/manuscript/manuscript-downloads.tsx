import { useState } from 'preact/hooks';
import { madeFrom } from '../exports/archive';
import { savedName } from '../exports/downloads';
import { IMAGE_TYPES } from '../exports/figure-files';
import { figuresArchive, wordFile } from './downloads';
import { figuresOf, type Manuscript } from './model';
import { Download } from '../../ui/controls';

type Props = {
  manuscript: Manuscript;
  /** The response that `manuscript` was read from. */
  source: Blob;
  /** Loads an archive of the Markdown and its figures. */
  markdown: () => Promise<Blob>;
  versionName?: string;
};

export function ManuscriptDownloads({ manuscript, source, markdown, versionName }: Props) {
  const [figure, setFigure] = useState<number>();
  const drawn = async (file: Promise<Blob>) => madeFrom(source, await file.finally(() => setFigure(undefined)));
  return (
    <div class="row">
      <Download
        kind="primary"
        name={savedName([manuscript.title, versionName, 'Manuscript'], 'docx')}
        load={() => drawn(wordFile(manuscript, undefined, setFigure))}
      >
        Download Word
      </Download>
      <Download name={savedName([manuscript.title, versionName, 'Markdown'], 'zip')} load={markdown}>
        Download Markdown
      </Download>
      {figuresOf(manuscript).length > 0 &&
        IMAGE_TYPES.map((type) => (
          <Download
            name={savedName([manuscript.title, versionName, `Figures as ${type.toUpperCase()}`], 'zip')}
            load={() => drawn(figuresArchive(manuscript, type, setFigure))}
          >
            Figures ({type.toUpperCase()})
          </Download>
        ))}
      {figure && (
        <small role="status">
          Drawing figure {figure} of {figuresOf(manuscript).length}…
        </small>
      )}
    </div>
  );
}
