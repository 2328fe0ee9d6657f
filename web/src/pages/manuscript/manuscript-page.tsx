import { useProject } from '../../api/context';
import { madeFrom, unzip, zipOf } from '../../components/exports/archive';
import { savedName } from '../../components/exports/downloads';
import { ReaderPageDownload } from '../../components/exports/reader-page-download';
import { ManuscriptDownloads } from '../../components/manuscript/manuscript-downloads';
import { PartsView } from '../../components/manuscript/parts-view';
import { useDraft } from '../../components/manuscript/use-draft';
import { EarlierDay } from '../../components/prisma/earlier-day';
import { useAsOf } from '../../components/prisma/flow-scope';
import { UpdateNote } from '../../components/versions/update-note';
import { withheldText } from '../../rules/blinding';
import { Download } from '../../ui/controls';
import { Loaded, Note, Page } from '../../ui/layout';
import { gapLink } from './gap-links';
import { GapNote } from './gap-note';

function Draft({ asOf }: { asOf?: string }) {
  const project = useProject();
  const draft = useDraft(asOf);
  /** Only the paper's archive has the Markdown and its figures from one moment. */
  async function markdown(of: 'parts' | 'whole') {
    const archive = await project.api.file('/exports/paper.zip', {}, { asOf });
    const files = Object.entries(await unzip(archive, of === 'parts' ? 'submission/' : 'manuscript/'));
    if (files.length === 0) throw new Error('The manuscript is too large for Markdown.');
    return madeFrom(archive, zipOf(Object.fromEntries(files.filter(([path]) => !/\.(json|ris)$/.test(path)))));
  }
  const whole = async () => JSON.parse(await (await project.api.file('/exports/manuscript.json', {}, { asOf })).text());
  return (
    <Loaded from={draft}>
      {({ source, parts, withheld }) => (
        <>
          <ManuscriptDownloads parts={parts} source={source} whole={whole} markdown={markdown} />
          <details>
            <summary>For your reference manager</summary>
            <Download
              name={savedName([parts.paper.title, 'References'], 'ris')}
              load={() => project.api.file('/exports/manuscript.ris', {}, { asOf, part: 'paper' })}
            >
              Download references (RIS)
            </Download>{' '}
            {parts.supplement.references.length > 0 && (
              <Download
                name={savedName([parts.paper.title, 'References of the supplement'], 'ris')}
                load={() => project.api.file('/exports/manuscript.ris', {}, { asOf, part: 'supplement' })}
              >
                Download the supplement’s references (RIS)
              </Download>
            )}
          </details>
          <details>
            <summary>A page for readers</summary>
            <ReaderPageDownload title={parts.paper.title} asOf={asOf} />
          </details>
          {withheld && <Note tone="warn">{withheldText(withheld)}</Note>}
          <GapNote parts={parts} />
          <PartsView parts={parts} gapLink={(gap, section) => gapLink(project, gap, section)} />
        </>
      )}
    </Loaded>
  );
}

export function ManuscriptPage() {
  const { link, hasRole, archived } = useProject();
  const asOf = useAsOf();
  return (
    <Page
      title="Manuscript"
      lead="The methods, results, tables and figures, written from the review’s records."
      actions={
        hasRole('admin') &&
        !archived && (
          <a class="button" href={link('versions', 'new')}>
            Save a version
          </a>
        )
      }
    >
      {!asOf && <UpdateNote />}
      <EarlierDay />
      <Draft key={asOf} asOf={asOf} />
    </Page>
  );
}
