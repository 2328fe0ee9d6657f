import type { OperationView } from '@evidenced/client';
import type { FunctionComponent } from 'preact';
import { failureOf } from '../../api/project-api';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { ErrorNote } from '../../ui/layout';
import { OperationProgress } from '../../ui/operation';

export type ReportProps = {
  operation: OperationView;
  /** The names of the files that will be imported before this one. */
  earlierFiles?: string[];
};
type Props = ReportProps & { Report: FunctionComponent<ReportProps> };

/** The progress of one file, and then its report. */
export function UploadResult({ operation, earlierFiles, Report }: Props) {
  const { api } = useProject();
  return (
    <>
      <OperationProgress operation={operation} />
      {operation.refusal && <ErrorNote error={failureOf(operation)} />}
      {operation.status !== 'running' ? (
        <Report operation={operation} earlierFiles={earlierFiles} />
      ) : (
        <div class="row">
          <Button onClick={() => api.post('/operations/{operation}/cancel', { operation: operation.id })}>
            Cancel
          </Button>
        </div>
      )}
    </>
  );
}
