import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { ReaderPageDownload } from '../../components/exports/reader-page-download';
import { Fold } from '../../ui/fold';
import { Card, Loaded, Note, Page } from '../../ui/layout';
import { RenameForm } from '../../ui/rename-form';
import { SavedDiagram } from './saved-diagram';
import { SavedManuscript } from './saved-manuscript';
import { RECOMPUTED, versionFacts } from './wording';

export function VersionPage({ id }: { id: string }) {
  const { api, link, hasRole, archived } = useProject();
  const version = useGet('/versions/{version}', { version: id });
  const project = useGet('', {});
  return (
    <Page
      title={version.value?.name ?? 'Version'}
      lead={version.value && `A saved version · ${versionFacts(version.value)}`}
      actions={
        <a class="button" href={link('versions', id, 'changes')}>
          Changes since this version
        </a>
      }
    >
      <Loaded from={version}>
        {({ name, recomputed, softwareVersion }) => (
          <>
            {recomputed && <Note>{RECOMPUTED}</Note>}
            <Card>
              <Fold summary="PRISMA diagram" startsOpen={recomputed}>
                <SavedDiagram version={id} isOfEarlierRelease={!softwareVersion} />
              </Fold>
              <details>
                <summary>A page for readers</summary>
                <ReaderPageDownload title={project.value?.name ?? ''} version={{ id, name }} />
              </details>
              {hasRole('admin') && !archived && (
                <details>
                  <summary>Rename</summary>
                  <RenameForm
                    key={id}
                    label="Name of the version"
                    name={name}
                    onRename={(request) => api.post('/versions/{version}/name', { version: id }, request)}
                  />
                </details>
              )}
            </Card>
            {!recomputed && <SavedManuscript key={id} version={id} name={name} />}
          </>
        )}
      </Loaded>
    </Page>
  );
}
