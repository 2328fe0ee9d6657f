import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { useAction } from '../../ui/hooks';
import { ErrorNote } from '../../ui/layout';
import { ComparisonTable } from '../study/comparison-table';

const QUESTION =
  'Make record B a study of its own? It will need screening, and PRISMA will count one duplicate less. Votes, answers and files stay with this study.';

type Props = { first: Schemas['CitationView']; matched: Schemas['CitationView'] };

/** Compares a record that an import matched with the study's first record, and splits it off. */
export function SplitRecord({ first, matched }: Props) {
  const { api, link, hasRole } = useProject();
  const action = useAction();
  async function split() {
    const { id } = await api.post('/citations/split', {}, { citationId: matched.id });
    location.assign(link('studies', id));
  }
  if (!hasRole('admin') || matched.result !== 'matched') return null;
  return (
    <details>
      <summary>Is it another publication?</summary>
      <div class="stack">
        <ComparisonTable records={[first.record, matched.record]} />
        <ErrorNote error={action.error} />
        <div class="row">
          <Button action={action} confirm={QUESTION} onClick={split}>
            Split off record B
          </Button>
        </div>
      </div>
    </details>
  );
}
