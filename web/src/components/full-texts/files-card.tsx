import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { Card, Loaded } from '../../ui/layout';
import { AttachButton } from './attach-button';
import { DownloadFile } from './download-file';
import { sizeText, useCanAttach, useFiles } from './transfer';

function deletionQuestion(file: Schemas['FileView'], files: Schemas['FileView'][]): string {
  const isLastReport = file.kind === 'report' && files.filter(({ kind }) => kind === 'report').length === 1;
  const question = `Delete “${file.name}” for everyone? This cannot be undone.`;
  return isLastReport
    ? `${question} If the right full text cannot be found, choose “Not retrieved” under Retrieval, so that PRISMA counts it.`
    : question;
}

export function FilesCard({ study }: { study: string }) {
  const { api, archived } = useProject();
  const files = useFiles(study);
  const canAttach = useCanAttach();
  return (
    <Card title="Files">
      <Loaded from={files}>
        {({ items }) =>
          items.length === 0 ? (
            <p class="muted">No file is attached.</p>
          ) : (
            <ul class="list">
              {items.map((file) => (
                <li key={file.id} class="row tight">
                  <div class="grow">
                    <p>{file.name}</p>
                    <small>
                      {file.kind === 'report' ? 'Full text' : 'Supplement'} · {sizeText(file.sizeBytes)}
                    </small>
                  </div>
                  <DownloadFile file={file} />
                  {file.canDelete && !archived && (
                    <Button
                      kind="quiet"
                      confirm={deletionQuestion(file, items)}
                      onClick={() => api.delete('/files/{file}', { file: file.id })}
                    >
                      Delete
                    </Button>
                  )}
                </li>
              ))}
            </ul>
          )
        }
      </Loaded>
      {canAttach && (
        <div class="row tight">
          <AttachButton study={study} kind="report">
            Attach a PDF
          </AttachButton>
          <AttachButton study={study} kind="supplement">
            Attach a supplement
          </AttachButton>
        </div>
      )}
    </Card>
  );
}
