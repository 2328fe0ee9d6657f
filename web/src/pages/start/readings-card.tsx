import { Card, Table } from '../../ui/layout';
import type { Details } from './report';

const SOURCES: Record<string, string> = { given: 'Answered', assumed: 'Assumed', read: 'Read from the file' };

export function ReadingsCard({ details: { readings, readingCount } }: { details: Details }) {
  return (
    <Card title="How the file was read">
      <Table
        columns={['Question', 'Answer', 'Source']}
        rows={readings.map(({ text, answer, source }) => [text, answer, SOURCES[source] ?? source])}
      />
      {readingCount > readings.length && <p class="muted">Only the first {readings.length} are listed.</p>}
    </Card>
  );
}
