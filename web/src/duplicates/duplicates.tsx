import { useState } from 'preact/hooks';
import { useProject } from '../context';
import { Comparison } from '../studies/comparison';
import { DismissedPairs } from './dismissed-pairs';
import { useDuplicateSearch } from './duplicate-search';
import { Button } from '../ui/controls';
import { useActionOn } from '../ui/hooks';
import { Card, ErrorNote, Note, Page, PagedList } from '../ui/layout';

const PAIRS_PER_PAGE = 10;

export function DuplicatesPage() {
  const { api } = useProject();
  const search = useDuplicateSearch();
  const merge = async (pair: string, keep: string) =>
    api.succeeded((await api.post('/duplicates/{pair}/confirm', { pair }, { keep })).id);
  const [last, setLast] = useState<{ count: number; dismissed?: string }>({ count: 0 });
  const [reopenedCount, setReopenedCount] = useState(0);
  // Each decision moves the next pair under the pointer.
  const action = useActionOn(last);
  async function decide(request: Promise<unknown>, reload: () => Promise<void>, dismissed?: string) {
    await request.finally(reload);
    setLast({ count: last.count + 1, dismissed });
  }
  const dismiss = (pair: string) => api.post('/duplicates/{pair}/reject', { pair }, {});
  async function reopen(pair: string) {
    await api.post('/duplicates/{pair}/reopen', { pair }, {});
    setLast({ count: last.count + 1 });
    setReopenedCount(reopenedCount + 1);
  }
  return (
    <Page
      title="Duplicates"
      lead="After each import, clear duplicates are merged and the doubtful ones are listed here. Words that differ are marked."
      actions={<Button onClick={search.start}>Find duplicates</Button>}
    >
      {search.status}
      <ErrorNote error={action.error} />
      {last.dismissed && (
        <Note>
          <span class="grow">Both studies of that pair are kept.</span>
          <Button onClick={() => reopen(last.dismissed!)}>Undo</Button>
        </Note>
      )}
      <Card>
        <PagedList
          load={(page) => api.get('/duplicates', {}, { ...page, limit: PAIRS_PER_PAGE })}
          version={[search.found, reopenedCount]}
          empty="No pairs are waiting to be checked."
        >
          {({ id, primary, duplicate }, reload) => (
            <>
              <Comparison a={primary.id} b={duplicate.id} />
              <div class="card row toolbar pair-actions">
                <Button kind="primary" action={action} onClick={() => decide(merge(id, primary.id), reload)}>
                  Merge, keep A
                </Button>
                <Button action={action} onClick={() => decide(merge(id, duplicate.id), reload)}>
                  Merge, keep B
                </Button>
                <Button action={action} onClick={() => decide(dismiss(id), reload, id)}>
                  Not duplicates
                </Button>
              </div>
            </>
          )}
        </PagedList>
      </Card>
      <DismissedPairs version={last.count} onReopen={reopen} />
    </Page>
  );
}
