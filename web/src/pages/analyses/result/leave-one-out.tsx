import { Empty, Table } from '../../../ui/layout';
import { effectFormatOf, effectText, percentText, rowText } from '../wording';
import { inPlotOrder, isWithinSubgroups, useSourceLink, type Result } from './use-result';

export function LeaveOneOut({ result }: { result: Result }) {
  const sourceLink = useSourceLink(result);
  const { rows, pooled, totals } = result;
  const isWithin = isWithinSubgroups(result);
  if (totals === 'none') return <Empty>Nothing is pooled, so there is nothing to leave a study out of.</Empty>;
  if (!rows.some(({ leaveOneOut }) => leaveOneOut)) return <Empty>There are too few studies to leave one out.</Empty>;
  const format = effectFormatOf(result);
  return (
    <div class="stack analysis-table">
      <p class="muted">
        {isWithin ? 'Each subtotal' : 'The pooled result'} without each study in turn. A line that stands out shows a
        study on which the result depends.
      </p>
      <Table
        columns={['Without', `${result.measureName} (95% CI)`, 'I²']}
        rows={[
          ...inPlotOrder(rows)
            .filter(({ leaveOneOut }) => leaveOneOut)
            .map((row) => [
              <a href={sourceLink(row)}>{rowText(row, result)}</a>,
              effectText(format, row.leaveOneOut),
              percentText(row.leaveOneOut?.i2),
            ]),
          ...(isWithin
            ? []
            : [[<b>With all studies</b>, <b>{effectText(format, pooled)}</b>, percentText(pooled?.i2)]]),
        ]}
      />
    </div>
  );
}
