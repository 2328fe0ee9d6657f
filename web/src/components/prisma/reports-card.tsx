// The main report of a study, and its protocols, abstracts and follow-ups.
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { titleOf } from '../../rules/format';
import { Badge, Card, Loaded } from '../../ui/layout';
import { useReports } from './use-reports';

export function ReportsCard({ study }: { study: string }) {
  const { link } = useProject();
  const { reports, main, mayChange, startLinking, buttonsOf, warning, dialog } = useReports(study);
  return (
    <Card title="Reports of this study" actions={mayChange && <Button onClick={startLinking}>Link a report</Button>}>
      <Loaded from={reports}>
        {({ items }) =>
          items.length === 1 ? (
            <small>No protocol, abstract or follow-up is linked.</small>
          ) : (
            <>
              {warning}
              {items.map((report) => (
                <div key={report.id} class="row">
                  <span class="grow">
                    {report.id === study ? titleOf(report) : <a href={link('studies', report.id)}>{titleOf(report)}</a>}
                  </span>
                  {report.shouldBeMain && <Badge tone="good">Included</Badge>}
                  {report.id === main && <Badge tone="info">Main report</Badge>}
                  {report.id !== main && mayChange && <div class="row tight">{buttonsOf(report.id)}</div>}
                </div>
              ))}
              <small>Each report is screened. The study is extracted once, on its main report.</small>
            </>
          )
        }
      </Loaded>
      {dialog}
    </Card>
  );
}
