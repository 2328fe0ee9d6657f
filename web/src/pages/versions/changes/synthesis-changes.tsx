import type { Schemas } from '@evidenced/client';
import { Badge, Card } from '../../../ui/layout';

const STATUSES: Record<string, string> = {
  unchanged: 'Unchanged',
  changed: 'Changed',
  added: 'New',
  deleted: 'No longer reported',
};

/** Counts, themes and outside results. */
export function SynthesisChanges({ changes }: { changes: Schemas['SynthesisChange'][] }) {
  return (
    <>
      {changes.map(({ synthesisId, name, status, details, notCompared }) => (
        <Card
          key={synthesisId}
          title={name}
          actions={<Badge>{notCompared ? 'Not compared' : (STATUSES[status] ?? status)}</Badge>}
        >
          {details.length > 0 && (
            <ul>
              {details.map((detail) => (
                <li>{detail}</li>
              ))}
            </ul>
          )}
        </Card>
      ))}
    </>
  );
}
