import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { ManuscriptDocument } from '../../components/manuscript/document';
import { markdownArchive } from '../../components/manuscript/downloads';
import { ManuscriptDownloads } from '../../components/manuscript/manuscript-downloads';
import { Outline } from '../../components/manuscript/outline';
import { Loaded } from '../../ui/layout';

export function SavedManuscript({ version, name }: { version: string; name: string }) {
  const { api } = useProject();
  async function read() {
    const source = await api.file('/versions/{version}/content', { version });
    const { manuscript }: Schemas['VersionContent'] = JSON.parse(await source.text());
    return { source, manuscript };
  }
  const content = useRead(['version content', version], read, { meta: { isSnapshot: true } });
  const markdown = () => api.file('/versions/{version}/manuscript.md', { version });
  return (
    <Loaded from={content}>
      {({ source, manuscript }) =>
        manuscript && (
          <>
            <ManuscriptDownloads
              manuscript={manuscript}
              source={source}
              versionName={name}
              markdown={async () => markdownArchive(manuscript, await markdown())}
            />
            <div class="manuscript-columns">
              <Outline document={manuscript} />
              <div class="card">
                <ManuscriptDocument document={manuscript} />
              </div>
            </div>
          </>
        )
      }
    </Loaded>
  );
}
