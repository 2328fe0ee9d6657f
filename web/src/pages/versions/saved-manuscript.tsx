import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { bytesOf } from '../../components/exports/archive';
import { markdownWithCorrection, withCorrection } from '../../components/manuscript/correction';
import { markdownFigures, newPictures, wordFile } from '../../components/manuscript/downloads';
import { ManuscriptDownloads } from '../../components/manuscript/manuscript-downloads';
import { sectionsOf, type Manuscript, type Parts } from '../../components/manuscript/model';
import { PartsView } from '../../components/manuscript/parts-view';
import { Loaded, Note } from '../../ui/layout';

/** Only for a version that has a manuscript. */
export function SavedManuscript({ version, name }: { version: string; name: string }) {
  const { api } = useProject();
  async function read() {
    const source = await api.file('/versions/{version}/manuscript-parts.json', { version });
    const parts: Parts = JSON.parse(await source.text());
    return { source, parts };
  }

  /** With the folders of the draft's archive. */
  async function everything(parts: Parts) {
    const content = await api.file('/versions/{version}/content', { version });
    const whole = (JSON.parse(await content.text()) as Schemas['VersionContent']).manuscript!;
    const files = {
      ...markdownFigures(sectionsOf(parts), 'submission'),
      ...markdownFigures(whole.sections, 'manuscript'),
    };
    const pictures = newPictures();
    async function add(path: string, document: Manuscript, part?: 'paper' | 'supplement') {
      const markdown = await api.file('/versions/{version}/manuscript.md', { version }, { part });
      files[`${path}.md`] = await bytesOf(markdownWithCorrection(markdown, parts.correction));
      files[`${path}.docx`] = await bytesOf(await wordFile(withCorrection(document, parts.correction), pictures));
    }
    await add('submission/paper', parts.paper, 'paper');
    await add('submission/supplement', parts.supplement, 'supplement');
    await add('manuscript/manuscript', whole);
    return pictures.undrawn.zipOf(files);
  }

  const content = useRead(['version manuscript', version], read, { meta: { isSnapshot: true } });
  return (
    <Loaded from={content}>
      {({ source, parts }) => (
        <>
          <div class="row tight manuscript-tools">
            <ManuscriptDownloads
              parts={parts}
              readWhole={() => Promise.resolve({ parts, source })}
              versionName={name}
              everything={() => everything(parts)}
            />
          </div>
          <PartsView parts={parts}>{parts.correction && <Note tone="warn">{parts.correction}</Note>}</PartsView>
        </>
      )}
    </Loaded>
  );
}
