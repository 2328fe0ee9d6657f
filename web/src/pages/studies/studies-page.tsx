// The project's studies, filtered and sorted.
import { useEffect } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { count } from '../../rules/format';
import { Empty, Loaded, Note, Page } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { useRead, useGet } from '../../api/query';
import { FilterBar } from './filter-bar';
import { addressOf, isFiltered, lastScreening, NO_FILTERS, type Filters } from '../../components/study/filters';
import { OutcomeButtons } from './outcome-buttons';
import { ResultActions } from './result-actions';
import { SearchBox, syntaxErrorOf } from './search-box';
import { StudyTable } from './study-table';
import { useStudies } from './use-studies';

type Props = {
  title: string;
  lead?: string;
  /** Filters that apply until the user chooses others. */
  preset?: Filters;
  /** Some studies have several rows, so the rows are counted as reports. */
  listsReports?: boolean;
};

function StudiesList({ title, lead, preset, listsReports }: Props) {
  const { api, stages, link, hasRole } = useProject();
  const [chosen, choose] = useQueryState();
  const filters: Filters = { ...preset, ...chosen };
  const stage = stages.find(({ id }) => id === filters['stage']);
  const list = useStudies(filters);
  // Bookmarks from release 0.3.0 have `q`.
  useEffect(() => {
    if (chosen['q']) choose({ q: '', query: chosen['q'] });
  });

  function change(changes: Filters) {
    if (!preset || !Object.keys(preset).some((name) => name in changes)) return choose(changes);
    location.assign(link('studies') + addressOf({ ...filters, ...changes }));
  }

  const read = useRead(
    ['stage totals', stage?.id],
    async () => ({ id: stage!.id, ...(await api.get('/stages/{stage}/progress', { stage: stage!.id })) }),
    { enabled: !!stage, gcTime: 60_000 },
  );
  const progress = read.value?.id === stage?.id ? read.value : undefined;
  const syntaxError = syntaxErrorOf(list.error);
  const studiesIn = (n: number) => (listsReports ? count(n, 'report') : count(n, 'study', 'studies'));
  const actions = (
    <div class="row list-actions">
      <strong role="status">{list.total !== undefined && studiesIn(list.total)}</strong>
      {isFiltered(chosen) && (
        <Button kind="quiet" onClick={() => choose(NO_FILTERS)}>
          Clear the filters
        </Button>
      )}
      <ResultActions filters={filters} stage={stage} isEmpty={!list.indexing && !list.total} />
    </div>
  );

  return (
    <Page title={title} lead={lead} actions={!syntaxError && actions}>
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

export const StudiesPage = () => <StudiesList title="Studies" />;

export function IncludedPage() {
  const { stages } = useProject();
  const stage = lastScreening(stages);
  const counts = useGet('/prisma', {}).value?.flow.counts;
  const [studies = 0, reports = 0] = ['new_studies', 'new_reports'].map(
    (wanted) => counts?.find(({ key }) => key === wanted)?.n,
  );
  const listsReports = reports > studies;
  const inPrisma = `PRISMA counts ${count(studies, 'study', 'studies')} with ${count(reports, 'report')}.`;
  return (
    <StudiesList
      title="Included"
      lead={stage && `Included at ${stage.name}. ${listsReports ? inPrisma : ''}`}
      preset={stage && { stage: stage.id, outcome: 'Included' }}
      listsReports={listsReports}
    />
  );
}
