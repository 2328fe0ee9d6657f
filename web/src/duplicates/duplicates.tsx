import { useProject } from '../context';
import { Comparison } from '../studies/comparison';
import { useDuplicateSearch } from './duplicate-search';
import { Button } from '../ui/controls';
import { Card, Page, PagedList } from '../ui/layout';

const PAIRS_PER_PAGE = 10;

export function DuplicatesPage() {
  const { api } = useProject();
  const search = useDuplicateSearch();
  const merge = async (pair: string, keep: string) =>
    api.succeeded((await api.post('/duplicates/{pair}/confirm', { pair }, { keep })).id);
  return (
    <Page
      title="Duplicates"
      lead="After each import, clear duplicates are merged and the doubtful ones are listed here. Words that differ are marked."
      actions={<Button onClick={search.start}>Find duplicates</Button>}
    >
      {search.status}
      <Card>
        <PagedList
          load={(page) => api.get('/duplicates', {}, { ...page, limit: PAIRS_PER_PAGE })}
          version={search.found}
          empty="No pairs are waiting to be checked."
        >
          {({ id, primary, duplicate }, reload) => (
            <>
              <Comparison a={primary.id} b={duplicate.id} />
              <div class="card row toolbar pair-actions">
                <Button kind="primary" onClick={() => merge(id, primary.id).then(reload)}>
                  Merge, keep A
                </Button>
                <Button onClick={() => merge(id, duplicate.id).then(reload)}>Merge, keep B</Button>
                <Button onClick={() => api.post('/duplicates/{pair}/reject', { pair: id }, {}).then(reload)}>
                  Not duplicates
                </Button>
              </div>
            </>
          )}
        </PagedList>
      </Card>
    </Page>
  );
}
