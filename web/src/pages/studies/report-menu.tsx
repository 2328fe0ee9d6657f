import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { AttachButton } from '../../components/full-texts/attach-button';
import { FileActions } from '../../components/full-texts/file-actions';
import { useCanAttach } from '../../components/full-texts/transfer';
import { STATUSES, useRetrieval, type Status } from '../../components/prisma/use-retrieval';
import type { Study } from '../../components/study/filters';
import { titleOf } from '../../rules/format';
import { Button } from '../../ui/controls';
import { MoreMenu } from '../../ui/more-menu';

/** `children` are further items. */
type Props = { report: Study; isShown: boolean; files: Schemas['FileView'][]; children: ComponentChildren };

export function ReportMenu({ report, isShown, files, children }: Props) {
  const mayChange = useCanAttach() && isShown && !report.removed;
  const record = useRetrieval(report.id, report.retrieval);
  const papers = files.filter(({ kind }) => kind === 'report');
  const statuses = (Object.keys(STATUSES) as Status[]).filter((status) => mayChange && status !== report.retrieval);
  if (!mayChange && files.length === 0 && !children) return null;
  return (
    <MoreMenu of={isShown ? 'this report' : titleOf(report)}>
      {mayChange && (
        <AttachButton study={report.id} kind="supplement">
          Attach a supplement
        </AttachButton>
      )}
      {files.map((file) => (
        <FileActions key={file.id} file={file} isLastReport={papers.length === 1 && papers[0] === file} />
      ))}
      {statuses.map((status) => (
        <Button key={status} onClick={() => record(status)}>
          Mark as {STATUSES[status].toLowerCase()}
        </Button>
      ))}
      {children}
    </MoreMenu>
  );
}
