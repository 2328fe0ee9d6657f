import type { Schemas } from '@evidenced/client';
import { useProject } from '../../../api/context';
import { NO_TIME } from '../../../rules/outcome-table';
import { Download } from '../../../ui/controls';
import { Empty, Note, Table } from '../../../ui/layout';

const MOST_ROWS = 500;

const subjectText = ({ outcome, unit, change, time, subgroup }: Schemas['ResultNotPooled']) =>
  [unit ? `${outcome} (${unit})` : outcome, change && 'change from baseline', time !== NO_TIME && time, subgroup]
    .filter(Boolean)
    .join(', ');

export function NotPooledTable({ list: { results, unreadStudies } }: { list: Schemas['ResultsNotPooled'] }) {
  const { api, link } = useProject();
  if (results.length === 0 && unreadStudies === 0) return <Empty>No final result is left out.</Empty>;
  const hasCovariates = results.some(({ adjustedFor }) => adjustedFor);
  return (
    <div class="stack">
      {unreadStudies > 0 && (
        <Note tone="warn">
          The review has too many results to list them all. Studies missing here: {unreadStudies}.
        </Note>
      )}
      <Table
        columns={['Study', 'Outcome', 'Result as reported', 'n', ...(hasCovariates ? ['Adjusted for'] : []), 'Why']}
        rows={results
          .slice(0, MOST_ROWS)
          .map((each) => [
            each.label,
            subjectText(each),
            each.result,
            each.n?.toLocaleString('en'),
            ...(hasCovariates ? [each.adjustedFor] : []),
            each.analysisId ? <a href={link('analyses', each.analysisId)}>{each.explanation}</a> : each.explanation,
          ])}
      />
      <div class="row tight">
        {unreadStudies === 0 && (
          <Download name="not-pooled.csv" load={() => api.file('/exports/not-pooled.csv', {}, { bom: true })}>
            Download (CSV)
          </Download>
        )}
        {results.length > MOST_ROWS && (
          <small>
            These are the first {MOST_ROWS} of {results.length.toLocaleString('en')}.
          </small>
        )}
      </div>
    </div>
  );
}
