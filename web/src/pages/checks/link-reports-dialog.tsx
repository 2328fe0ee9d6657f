import { useProject } from '../../api/context';
import { linkAll } from '../../components/prisma/link-report';
import type { Finding } from '../../rules/finding-kinds';
import { titleOf } from '../../rules/format';
import { Button } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';

type Props = { reports: Finding['studies']; onClose: () => void };

/** Duplicates suggests links only from the records, but a registration may also be among the final answers. */
export function LinkReportsDialog({ reports, onClose }: Props) {
  const { api } = useProject();
  return (
    <Dialog title="Link the reports of one trial" onClose={onClose}>
      <p>Choose the main report. The answers of the others are kept, but no longer count.</p>
      <ul class="list">
        {reports.map((report) => (
          <li key={report.id} class="row">
            <div class="grow">
              <b>{report.label}</b>
              <p class="muted">{titleOf(report)}</p>
            </div>
            <Button onClick={() => linkAll(api, reports, report).then(onClose)}>Use as main report</Button>
          </li>
        ))}
      </ul>
      <div class="row">
        <Button onClick={onClose}>Cancel</Button>
      </div>
    </Dialog>
  );
}
