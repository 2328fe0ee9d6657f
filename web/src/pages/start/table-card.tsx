import { count } from '../../rules/format';
import { Card } from '../../ui/layout';
import { ColumnMeaning, type Asking } from './column-meaning';
import type { Report } from './report';

/** How one sheet was read. Each column's meaning can be corrected. */
export function TableCard({ table, ...asking }: Asking & { table: Report['tables'][number] }) {
  return (
    <Card title={asking.report.tables.length > 1 ? `How the sheet “${table.name}” was read` : 'How the table was read'}>
      <p>
        {table.layout}; {count(table.rowCount, 'row')}. If the meaning of a column is wrong, choose another.
      </p>
      <ul class="list column-list">
        {table.columns.map(({ heading, examples, meaning, questionId }) => (
          <li class="row">
            <div class="grow">
              <strong>{heading}</strong> <small>{examples.join(' · ')}</small>
            </div>
            <div>
              <ColumnMeaning {...asking} questionId={questionId} label={`Meaning of ${heading}`} meaning={meaning} />
            </div>
          </li>
        ))}
      </ul>
    </Card>
  );
}
