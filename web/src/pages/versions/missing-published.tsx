import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { Button } from '../../ui/controls';
import { Card } from '../../ui/layout';

/** For a review from RevMan whose import was interrupted before its last step, or was too large to include it. */
export function MissingPublished({ versions }: { versions: Schemas['ReviewVersion'][] }) {
  const { api } = useProject();
  const origin = useGet('', {}).value?.origin;
  if (!origin || origin.kind === 'sheet' || versions.some(({ asOf }) => asOf === origin.importedAt)) return null;
  const name = ['Published review', origin.publishedOn?.slice(0, 4)].filter(Boolean).join(', ');
  return (
    <Card title="The published review is not saved yet">
      <p>An update starts from it. It is saved as it was imported, without the work that you have done since.</p>
      <div class="row">
        <Button kind="primary" onClick={() => api.post('/versions', {}, { name, asImported: true })}>
          Save the published review
        </Button>
      </div>
    </Card>
  );
}
