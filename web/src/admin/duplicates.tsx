import type { OperationView } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../context';
import { Button } from '../ui/controls';
import { count, words } from '../ui/format';
import { Badge, Card, Note, Page, PagedList, Table } from '../ui/layout';
import { OperationProgress } from './operation';

const FIELDS = ['title', 'authors', 'year', 'journal', 'volume', 'issue', 'pages', 'doi', 'pmid'] as const;

export function DuplicatesPage() {
  const { api, link } = useProject(),
    [search, setSearch] = useState<OperationView>();
  const found = search?.status === 'succeeded' && search.result?.duplicates;
  const find = async () => api.succeeded((await api.post('/duplicates/find', {}, {})).id, setSearch);
  const merge = async (pair: string, keep: string) =>
    api.succeeded((await api.post('/duplicates/{pair}/confirm', { pair }, { keep })).id);
  return (
    <Page
      title="Duplicates"
      lead="The search merges clear duplicates and lists the doubtful ones here."
      actions={
        <Button kind="primary" onClick={find}>
          Find duplicates
        </Button>
      }
    >
      <OperationProgress operation={search} />
      {found && (
        <Note tone="good">
          Merged {count(found.merged, 'duplicate')} and found {count(found.queued, 'pair')} to check.
        </Note>
      )}
      <Card>
        <PagedList
          load={(page) => api.get('/duplicates', {}, page)}
          version={found}
          empty="No pairs are waiting to be checked."
        >
          {({ id, primary, duplicate }, reload) => {
            const rows = FIELDS.filter((field) => primary.record[field] || duplicate.record[field]).map((field) => {
              const values = [primary.record[field], duplicate.record[field]];
              return [
                <small>{field === 'doi' || field === 'pmid' ? field.toUpperCase() : words(field)}</small>,
                ...values.map((value) => (values[0] === values[1] ? value : <mark>{value}</mark>)),
              ];
            });
            const links = [primary, duplicate].map((study) => (
              <>
                <a href={link('studies', study.id)}>Open</a> {study.hasWork && <Badge tone="info">Reviewed</Badge>}
              </>
            ));
            return (
              <>
                <Table columns={['Field', 'Record A', 'Record B']} rows={[...rows, ['', ...links]]} />
                <Button kind="primary" onClick={() => merge(id, primary.id).then(reload)}>
                  Merge, keep A
                </Button>
                <Button onClick={() => merge(id, duplicate.id).then(reload)}>Merge, keep B</Button>
                <Button onClick={() => api.post('/duplicates/{pair}/reject', { pair: id }, {}).then(reload)}>
                  Not duplicates
                </Button>
              </>
            );
          }}
        </PagedList>
      </Card>
    </Page>
  );
}
