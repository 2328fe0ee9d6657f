// The project's studies, filtered and sorted.
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { count } from '../../rules/format';
import { Empty, Loaded, Note, Page } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { useRead, useGet } from '../../api/query';
import { FilterBar } from './filter-bar';
import { isFiltered, NO_FILTERS, showsIncluded } from '../../components/study/filters';
import { OutcomeButtons } from './outcome-buttons';
import { ResultActions } from './result-actions';
import { SearchBox, syntaxErrorOf } from './search-box';
import { StudyTable } from './study-table';
import { useStudies } from './use-studies';

/** What PRISMA counts, if some included studies have several rows. */
function usePrismaCounts(isIncluded: boolean): string | undefined {
  const counts = useGet('/prisma', {}, undefined, { enabled: isIncluded }).value?.flow.counts;
  const [studies = 0, reports = 0] = ['new_studies', 'new_reports'].map(
    (wanted) => counts?.find(({ key }) => key === wanted)?.n,
  );
  if (!isIncluded || reports <= studies) return undefined;
  return `PRISMA counts ${count(studies, 'study', 'studies')} with ${count(reports, 'report')}.`;
}

export function StudiesPage() {
  const { api, stages, link, hasRole } = useProject();
  const [filters, change] = useQueryState();
  const inPrisma = usePrismaCounts(hasRole('admin', 'reconciler') && showsIncluded(filters, stages));
  const stage = stages.find(({ id }) => id === filters['stage']);
  const list = useStudies(filters);

  const read = useRead(
    ['stage totals', stage?.id],
    async () => ({ id: stage!.id, ...(await api.get('/stages/{stage}/progress', { stage: stage!.id })) }),
    { enabled: !!stage, gcTime: 60_000 },
  );
  const progress = read.value?.id === stage?.id ? read.value : undefined;
  const syntaxError = syntaxErrorOf(list.error);
  const studiesIn = (n: number) => (inPrisma ? count(n, 'report') : count(n, 'study', 'studies'));
  const actions = (
    <div class="row list-actions">
      <strong role="status">{list.total !== undefined && studiesIn(list.total)}</strong>
      {isFiltered(filters) && (
        <Button kind="quiet" onClick={() => change(NO_FILTERS)}>
          Clear the filters
        </Button>
      )}
      <ResultActions filters={filters} stage={stage} isEmpty={!list.indexing && !list.total} />
    </div>
  );

  return (
    <Page title="Studies" lead={inPrisma} actions={!syntaxError && actions}>
      <section class="card stack study-list">
        <SearchBox query={filters['query']} error={syntaxError} onSearch={(query) => change({ query })} />
        <FilterBar filters={filters} stage={stage} onChange={change} />
        {stage && progress?.screening && <OutcomeButtons filters={filters} progress={progress} onChange={change} />}
        {list.indexing && <Note>The list is being brought up to date, so some studies may be missing.</Note>}
        {list.warnings.map((warning) => (
          <Note tone="warn" key={warning}>
            {warning}
          </Note>
        ))}
        {!syntaxError && (
          <Loaded from={{ value: list.studies, error: list.error, reload: list.reload }}>
            {(studies) =>
              studies.length > 0 || list.hasMore ? (
                <StudyTable
                  key={list.key}
                  listKey={list.key}
                  studies={studies}
                  stage={stage}
                  filters={filters}
                  onChange={change}
                  hasMore={list.hasMore}
                  loadMore={list.loadMore}
                />
              ) : (
                <Empty>
                  {isFiltered(filters) ? 'No study matches.' : 'No studies have been imported yet.'}{' '}
                  {!isFiltered(filters) && hasRole('admin') && <a href={link('import')}>Import a search</a>}
                </Empty>
              )
            }
          </Loaded>
        )}
      </section>
    </Page>
  );
}
