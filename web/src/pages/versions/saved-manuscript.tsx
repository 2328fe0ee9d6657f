import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { markdownWithCorrection } from '../../components/manuscript/correction';
import { markdownArchive } from '../../components/manuscript/downloads';
import { ManuscriptDownloads } from '../../components/manuscript/manuscript-downloads';
import { sectionsOf, type Parts } from '../../components/manuscript/model';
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
  async function whole() {
    const source = await api.file('/versions/{version}/content', { version });
    const { manuscript }: Schemas['VersionContent'] = JSON.parse(await source.text());
    return manuscript!;
  }
  const text = async ({ correction }: Parts, part?: 'paper' | 'supplement') =>
    markdownWithCorrection(await api.file('/versions/{version}/manuscript.md', { version }, { part }), correction);
  const markdown = async (parts: Parts, of: 'parts' | 'whole') =>
    of === 'whole'
      ? markdownArchive((await whole()).sections, { 'manuscript.md': await text(parts) })
      : markdownArchive(sectionsOf(parts), {
          'paper.md': await text(parts, 'paper'),
          'supplement.md': await text(parts, 'supplement'),
        });
  const content = useRead(['version manuscript', version], read, { meta: { isSnapshot: true } });
  return (
    <Loaded from={content}>
      {({ source, parts }) => (
        <>
          {parts.correction && <Note tone="warn">{parts.correction}</Note>}
          <ManuscriptDownloads
            parts={parts}
            source={source}
            whole={whole}
            versionName={name}
            markdown={(of) => markdown(parts, of)}
          />
          <PartsView parts={parts} />
        </>
      )}
    </Loaded>
  );
}
