import { count } from '../../rules/format';
import { Card, Note, Table } from '../../ui/layout';
import { agreementOf, estimateText, type Analysis, type Report } from './report';

const MOST_SHOWN = 8;
const DIGITS_OF_DIFFERENCE = 5;

function overallText({ totals }: Analysis): string {
  const overall = totals.find(({ subgroup }) => !subgroup)?.computed;
  if (overall) return estimateText(overall);
  return totals.some(({ computed }) => computed) ? 'Subtotals only' : 'Not pooled';
}

/** The analyses that the project will have, and the totals that differ from the file's. */
export function TotalsCard({ report }: { report: Report }) {
  const { analyses, totalsCompared, totalsDiffering } = report;
  if (analyses.length === 0) return null;
  const differences = analyses.flatMap(({ name, totals }) =>
    totals
      .filter(({ differs }) => differs)
      .map(({ subgroup, published, computed }) => [
        name,
        subgroup ?? 'Total',
        estimateText(published, DIGITS_OF_DIFFERENCE),
        estimateText(computed, DIGITS_OF_DIFFERENCE),
      ]),
  );
  const all = (
    <Table
      columns={['Analysis', 'Studies', 'Measure', 'Total (95% CI)']}
      rows={analyses.map((analysis) => [analysis.name, analysis.studyCount, analysis.measure, overallText(analysis)])}
    />
  );
  return (
    <Card title="Analyses">
      {totalsCompared > 0 && <Note tone={totalsDiffering > 0 ? 'warn' : 'good'}>{agreementOf(report)}</Note>}
      {differences.length > 0 && <Table columns={['Analysis', 'Subgroup', 'In the file', 'Here']} rows={differences} />}
      {analyses.length <= MOST_SHOWN ? (
        all
      ) : (
        <details>
          <summary>Show the {count(analyses.length, 'analysis', 'analyses')}</summary>
          {all}
        </details>
      )}
    </Card>
  );
}
