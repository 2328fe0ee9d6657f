import { useProject } from '../../api/context';
import { dateTime } from '../../rules/format';
import { useGet, useAll } from '../../api/query';
import { FilterSelect } from './filter-select';
import {
  includedFilters,
  lastScreening,
  showsIncluded,
  type Filters,
  type Stage,
} from '../../components/study/filters';

const VOTES = {
  include: 'Include',
  maybe: 'Maybe',
  exclude: 'Exclude',
  none: 'Not voted',
  second: 'Due as the second vote',
};
const GOLD = {
  any: 'Finalised',
  current: 'Up to date',
  outdated: 'Comparison due',
  queried: 'Queried',
  none: 'None yet',
};
const ORDERS = {
  'title true': 'Title, Z to A',
  'author ': 'Authors, A to Z',
  'author true': 'Authors, Z to A',
  'year true': 'Year, newest first',
  'year ': 'Year, oldest first',
  'added true': 'Imported last',
  'added ': 'Imported first',
};

type Props = { filters: Filters; stage?: Stage; onChange: (changes: Filters) => void };

export function FilterBar({ filters, stage, onChange }: Props) {
  const { stages, hasRole } = useProject();
  const tags = useGet('/tags', {}).value?.tags.map(({ name }) => name) ?? [];
  const operations = useAll('/operations', {}, undefined, { enabled: hasRole('admin') }).value ?? [];
  const searched = useGet('/update/sources', {}, undefined, {
    enabled: hasRole('admin', 'reconciler'),
    meta: { isSnapshot: true },
  }).value?.items;
  const sources = searched?.filter(({ imported }) => !imported).map(({ source }) => source) ?? [];
  const imports = operations
    .filter(({ kind, status, dryRun, undoneBy }) => kind === 'import' && status === 'succeeded' && !dryRun && !undoneBy)
    .map(({ id, source, requestedAt }): [string, string] => [id, `${source ?? 'A file'}, ${dateTime(requestedAt)}`]);
  const { tag, source, sort = 'title', descending = '' } = filters;
  const order = `${sort} ${descending}`;
  const bound = (name: string) => ({ value: filters[name], onChange: (value: string) => onChange({ [name]: value }) });
  const show = (choice: string) =>
    onChange({
      stage: choice === 'removed' ? '' : choice,
      removed: choice === 'removed' ? 'true' : '',
      outcome: '',
      vote: '',
      gold: '',
      ...(choice === 'included' && includedFilters(stages)),
    });
  const offersIncluded = hasRole('admin', 'reconciler') && lastScreening(stages) !== undefined;
  const shown = offersIncluded && showsIncluded(filters, stages) ? 'included' : stage?.id;
  const choices = stages.map(({ id, name }): [string, string] => [id, name]);
  if (offersIncluded) choices.push(['included', 'Included studies']);
  return (
    <div class="study-filters">
      <FilterSelect
        label="Stage"
        any="All studies"
        value={filters['removed'] ? 'removed' : shown}
        options={[...choices, ['removed', 'Removed studies']]}
        onChange={show}
      />
      {stage?.profileId && hasRole('reviewer') && (
        <FilterSelect label="My vote" any="Any" options={Object.entries(VOTES)} {...bound('vote')} />
      )}
      {stage?.formId && hasRole('admin', 'reconciler', 'queryReviewer') && (
        <FilterSelect label="Final answers" any="Any" options={Object.entries(GOLD)} {...bound('gold')} />
      )}
      <FilterSelect
        label="Tag"
        any="Any"
        options={[...new Set(tag ? [...tags, tag] : tags)].map((name) => [name, name])}
        {...bound('tag')}
      />
      <FilterSelect
        label="Source"
        any="Any"
        options={[...new Set(source ? [...sources, source] : sources)].map((name) => [name, name])}
        {...bound('source')}
      />
      <FilterSelect label="Import" any="Any" options={imports} {...bound('import')} />
      <FilterSelect
        label="Order"
        any="Title, A to Z"
        value={order in ORDERS ? order : ''}
        options={Object.entries(ORDERS)}
        onChange={(choice) => onChange({ sort: choice.split(' ')[0], descending: choice.split(' ')[1] })}
      />
    </div>
  );
}
