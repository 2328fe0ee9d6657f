import { Card, Loaded } from '../../ui/layout';
import { AttachButton } from './attach-button';
import { FileRow } from './file-row';
import { useCanAttach, useFiles } from './transfer';

export function FilesCard({ study }: { study: string }) {
  const files = useFiles(study);
  const canAttach = useCanAttach();
  const reports = files.value?.items.filter(({ kind }) => kind === 'report') ?? [];
  return (
    <Card title="Files">
      <Loaded from={files}>
        {({ items }) =>
          items.length === 0 ? (
            <p class="muted">No file is attached.</p>
          ) : (
            <ul class="list">
              {items.map((file) => (
                <FileRow
                  key={file.id}
                  study={study}
                  file={file}
                  isLastReport={file.kind === 'report' && reports.length === 1}
                />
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
