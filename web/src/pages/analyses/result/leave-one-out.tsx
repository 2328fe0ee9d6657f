import { Empty, Table } from '../../../ui/layout';
import { MEASURES } from '../definition';
import { effectText, percentText } from '../wording';
import { useSourceLink, type Result } from './use-result';

export function LeaveOneOut({ result }: { result: Result }) {
  const sourceLink = useSourceLink(result);
  const { rows, pooled, analysis } = result;
  if (!rows.some(({ leaveOneOut }) => leaveOneOut)) return <Empty>There are too few studies to leave one out.</Empty>;
  return (
    <div class="stack analysis-table">
      <p class="muted">
        The pooled result without each study in turn. A line that stands out shows a study on which the result depends.
      </p>
      <Table
        columns={['Without', `${MEASURES[analysis.definition.measure]} (95% CI)`, 'I²']}
        rows={[
          ...rows
            .filter(({ estimate }) => estimate)
            .map((row) => [
              <a href={sourceLink(row)}>{row.label}</a>,
              effectText(row.leaveOneOut),
              percentText(row.leaveOneOut?.i2),
            ]),
          [<b>With all studies</b>, <b>{effectText(pooled)}</b>, percentText(pooled?.i2)],
        ]}
      />
    </div>
  );
}
