import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useAll } from '../../api/query';
import { useUpdate } from '../../components/versions/use-update';
import { Card, Empty, Loaded, Page } from '../../ui/layout';
import { MissingPublished } from './missing-published';
import { UpdateCard } from './update-card';
import { VersionRow } from './version-row';

export function VersionsPage() {
  const { api, link, hasRole, archived } = useProject();
  const versions = useAll('/versions', {});
  const update = useUpdate();
  const [reopened, setReopened] = useState<string[]>();
  const mayEdit = hasRole('admin') && !archived;
  async function start(versionId: string) {
    setReopened((await api.post('/update', {}, { versionId })).reopenedStageIds);
  }
  return (
    <Page
      title="Versions"
      lead="The review as it was submitted or published. An update starts from a version."
      actions={
        mayEdit && (
          <a class="button primary" href={link('versions', 'new')}>
            Save a version
          </a>
        )
      }
    >
      <Loaded from={update}>
        {(current) => (
          <>
            {current && <UpdateCard update={current} reopened={reopened} mayEdit={mayEdit} />}
            {mayEdit && versions.value && <MissingPublished versions={versions.value} />}
            <Card title="Saved versions">
              <Loaded from={versions}>
                {(items) =>
                  items.length === 0 ? (
                    <Empty>None yet. Save one when you submit your paper, and again when it is published.</Empty>
                  ) : (
                    <ul class="list">
                      {items.map((version) => (
                        <VersionRow
                          key={version.id}
                          version={version}
                          update={current}
                          onStart={mayEdit ? () => start(version.id) : undefined}
                        />
                      ))}
                    </ul>
                  )
                }
              </Loaded>
            </Card>
          </>
        )}
      </Loaded>
    </Page>
  );
}
