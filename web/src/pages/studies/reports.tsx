// The main report of a study, and its protocols, abstracts and follow-ups, each with its files.
import { AttachButton } from '../../components/full-texts/attach-button';
import { useCanAttach } from '../../components/full-texts/transfer';
import { useReports } from '../../components/prisma/use-reports';
import type { Study } from '../../components/study/filters';
import { Button } from '../../ui/controls';
import { Icon } from '../../ui/icon';
import { Badge, ErrorNote } from '../../ui/layout';
import { Report } from './report';

export function Reports({ study }: { study: Study }) {
  const { reports, items, main, mayChange, startLinking, buttonsOf, warning, dialog } = useReports(
    study.id,
    !study.removed,
  );
  const canAttach = useCanAttach() && !study.removed;
  const listed = items.length > 0 ? items : [{ id: study.id, title: study.title, shouldBeMain: false }];
  return (
    <section class="study-reports">
      <div class="row">
        <h2 class="grow">Reports</h2>
        {mayChange && (
          <Button kind="quiet" onClick={startLinking}>
            <Icon name="link" /> Link a report
          </Button>
        )}
        {canAttach && (
          <AttachButton study={study.id} kind="report">
            <Icon name="upload" /> Attach a PDF
          </AttachButton>
        )}
      </div>
      <ErrorNote error={reports.error} />
      {warning}
      {listed.map(({ id, shouldBeMain }) => (
        <Report
          key={id}
          id={id}
          shown={study}
          badge={
            <>
              {shouldBeMain && <Badge tone="good">Included</Badge>}
              {id === main && items.length > 1 && <Badge>Main report</Badge>}
            </>
          }
          actions={id !== main && mayChange && buttonsOf(id)}
        />
      ))}
      {dialog}
    </section>
  );
}
