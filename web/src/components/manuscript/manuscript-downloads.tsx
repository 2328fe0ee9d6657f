import { useState } from 'preact/hooks';
import { Download } from '../../ui/controls';
import { Dropdown } from '../../ui/dropdown';
import { Icon, type IconName } from '../../ui/icon';
import { madeFrom } from '../exports/archive';
import { savedName } from '../exports/downloads';
import { IMAGE_TYPES } from '../exports/figure-files';
import { withCorrection } from './correction';
import { figuresArchive, wordFile, type Progress } from './downloads';
import { figuresOf, sectionsOf, type Parts } from './model';
import type { Part } from './pages';

type Props = {
  /** Its figures may lack their drawings. */
  parts: Parts;
  /** Loads the parts with their drawings, and the response that they were read from. */
  readWhole: () => Promise<{ parts: Parts; source: Blob }>;
  /** Loads a part's references as RIS. A saved version has none. */
  references?: (part: Part) => Promise<Blob>;
  /** Loads an archive that has the Markdown, and both parts as one document. */
  everything: () => Promise<Blob>;
  versionName?: string;
};

export function ManuscriptDownloads({ parts, readWhole, references, everything, versionName }: Props) {
  const [progress, setProgress] = useState<string>();
  const report: Progress = (figure, count) => setProgress(`Drawing figure ${figure} of ${count}…`);
  async function drawn(write: (whole: Parts) => Promise<Blob>) {
    const whole = await readWhole();
    return madeFrom(whole.source, await write(whole.parts));
  }
  const word = (part: Part) =>
    drawn((whole) => wordFile(withCorrection(whole[part], whole.correction), undefined, report));
  const item = (
    icon: IconName,
    title: string,
    type: string,
    [name, extension]: [string, string],
    load: () => Promise<Blob>,
  ) => (
    <Download
      name={savedName([parts.paper.title, versionName, name], extension)}
      load={() => {
        setProgress('Preparing the download…');
        return load().finally(() => setProgress(undefined));
      }}
    >
      <Icon name={icon} /> {title} <small>{type}</small>
    </Download>
  );
  const ris = (title: string, part: Part) =>
    references && item('studies', title, 'RIS', [title, 'ris'], () => references(part));
  return (
    <>
      {progress && <small role="status">{progress}</small>}
      <Dropdown
        kind="primary"
        label={
          <>
            <Icon name="download" /> Download <Icon name="down" />
          </>
        }
      >
        {item('paper', 'Paper', 'Word', ['Paper', 'docx'], () => word('paper'))}
        {item('paper', 'Supplement', 'Word', ['Supplement', 'docx'], () => word('supplement'))}
        <hr />
        {figuresOf(sectionsOf(parts)).length > 0 &&
          IMAGE_TYPES.map((type) =>
            item('picture', 'Figures', type.toUpperCase(), [`Figures as ${type.toUpperCase()}`, 'zip'], () =>
              drawn((whole) => figuresArchive(sectionsOf(whole), type, report, whole.correction)),
            ),
          )}
        {ris('References', 'paper')}
        {parts.supplement.references.length > 0 && ris('References of the supplement', 'supplement')}
        <hr />
        {item('archive', 'Everything', 'ZIP', ['Everything', 'zip'], everything)}
        <small>With Markdown, and both parts as one document</small>
      </Dropdown>
    </>
  );
}
