import { useProject } from '../../api/context';
import { madeFrom, unzip, zipOf } from '../../components/exports/archive';
import { savedName } from '../../components/exports/downloads';
import { IMAGE_TYPES } from '../../components/exports/figure-files';
import { figuresArchive, wordFile } from '../../components/manuscript/downloads';
import { figuresOf, type Manuscript } from '../../components/manuscript/model';
import { Download } from '../../ui/controls';

export type Scope = { previous?: string; asOf?: string };

/** `source` is the response that `manuscript` was read from. */
type Props = { manuscript: Manuscript; source: Blob; scope: Scope };

export function ManuscriptDownloads({ manuscript, source, scope }: Props) {
  const { api } = useProject();
  /** Only the paper's archive has the Markdown and its figures from one moment. */
  async function markdown() {
    const archive = await api.file('/exports/paper.zip', {}, scope);
    const files = Object.entries(await unzip(archive, 'manuscript/'));
    if (files.length === 0) throw new Error('The manuscript is too large for Markdown.');
    return madeFrom(archive, zipOf(Object.fromEntries(files.filter(([path]) => !path.endsWith('.json')))));
  }
  return (
    <div class="row">
      <Download
        kind="primary"
        name={savedName([manuscript.title, 'Manuscript'], 'docx')}
        load={async () => madeFrom(source, await wordFile(manuscript))}
      >
        Download Word
      </Download>
      <Download name={savedName([manuscript.title, 'Markdown'], 'zip')} load={markdown}>
        Download Markdown
      </Download>
      {figuresOf(manuscript).length > 0 &&
        IMAGE_TYPES.map((type) => (
          <Download
            name={savedName([manuscript.title, `Figures as ${type.toUpperCase()}`], 'zip')}
            load={async () => madeFrom(source, await figuresArchive(manuscript, type))}
          >
            Figures ({type.toUpperCase()})
          </Download>
        ))}
    </div>
  );
}
