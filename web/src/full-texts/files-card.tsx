import { ok } from '../api';
import { useProject } from '../context';
import { Button } from '../ui/controls';
import { Card, Loaded } from '../ui/layout';
import { AttachButton } from './attach-button';
import { DownloadFile } from './download-file';
import { sizeText, useCanAttach, useFiles } from './transfer';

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
                      confirm={`Delete “${file.name}” for everyone? This cannot be undone.`}
                      onClick={() => api.client.files.delete(api.project, file.id).then(ok).finally(files.reload)}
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
          <AttachButton study={study} kind="report" onAttached={files.reload}>
            Attach a PDF
          </AttachButton>
          <AttachButton study={study} kind="supplement" onAttached={files.reload}>
            Attach a supplement
          </AttachButton>
        </div>
      )}
    </Card>
  );
}
