// The project's studies, filtered and sorted.
import { useFreshProject, useProject } from '../context';
import { Button, Field, Form, textOf } from '../ui/controls';
import { count } from '../ui/format';
import { Card, Empty, Loaded, Note, Page } from '../ui/layout';
import { useQueryState } from '../ui/location';
import { useRead } from '../ui/query';
import { FilterBar } from './filter-bar';
import { isFiltered, lastScreening, NO_FILTERS, totalOf, type Filters } from './filters';
import { OutcomeButtons } from './outcome-buttons';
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
  const { api, stages, link, hasRole } = useFreshProject();
  const [chosen, choose] = useQueryState();
  const filters: Filters = { ...preset, ...chosen };
  const stage = stages.find(({ id }) => id === filters['stage']);
  const list = useStudies(filters);

  function change(changes: Filters) {
    if (!preset || !Object.keys(preset).some((name) => name in changes)) return choose(changes);
    const kept = Object.entries({ ...filters, ...changes }).filter((entry): entry is [string, string] => !!entry[1]);
    location.assign(`${link('studies')}?${new URLSearchParams(kept)}`);
  }

  // The first stage holds every study, so its total is the project's.
  const counted = stage ?? stages.find(({ requiresInclude }) => !requiresInclude);
  const read = useRead(
    ['stage totals', counted?.id],
    async () => ({ id: counted!.id, ...(await api.get('/stages/{stage}/progress', { stage: counted!.id })) }),
    { enabled: !!counted, gcTime: 60_000 },
  );
  const progress = read.value?.id === counted?.id ? read.value : undefined;
  const total = totalOf({ ...filters, stage: counted?.id }, progress);
  const studiesIn = (n: number) => (listsReports ? count(n, 'report') : count(n, 'study', 'studies'));

  return (
    <Page title={title} lead={lead}>
      <Card>
        <Form inline submit="Search" onSubmit={(data) => change({ q: textOf(data, 'q') })}>
          <Field label="Title, abstract, author or DOI">
            <input key={filters['q']} type="search" name="q" defaultValue={filters['q']} />
          </Field>
        </Form>
        <FilterBar filters={filters} stage={stage} onChange={change} />
        {stage && progress?.screening && <OutcomeButtons filters={filters} progress={progress} onChange={change} />}
      </Card>
      {list.indexing && <Note>The list is being brought up to date, so some studies may be missing.</Note>}
      <Card>
        <div class="row">
          <strong class="grow" role="status">
            {list.studies && !list.hasMore && studiesIn(list.studies.length)}
            {list.studies &&
              list.hasMore &&
              (total === undefined ? `At least ${studiesIn(list.studies.length)}` : studiesIn(total))}
          </strong>
          {isFiltered(chosen) && (
            <Button kind="quiet" onClick={() => choose(NO_FILTERS)}>
              Clear the filters
            </Button>
          )}
        </div>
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
      </Card>
    </Page>
  );
}

export const StudiesPage = () => <StudiesList title="Studies" />;

export function IncludedPage() {
  const { api, stages } = useProject();
  const stage = lastScreening(stages);
  const counts = useRead(['included in PRISMA'], () => api.get('/prisma', {})).value?.flow.counts;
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
