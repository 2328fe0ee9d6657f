// The list's filters as the URL holds them, and the request that they stand for.
import type { Schemas } from '@evidenced/client';
import type { ProjectApi } from '../../api/project-api';

export type Stage = Schemas['StageView'];
export type Study = Schemas['StudyView'];
export type Filters = Record<string, string | undefined>;
type Query = NonNullable<Parameters<typeof ProjectApi.prototype.get<'/studies'>>[2]>;

export const NO_FILTERS: Filters = {
  stage: '',
  outcome: '',
  vote: '',
  gold: '',
  tag: '',
  source: '',
  import: '',
  removed: '',
  query: '',
};

export const isFiltered = (filters: Filters): boolean => Object.keys(NO_FILTERS).some((name) => filters[name]);

function given(filters: Filters, names: string[]): Record<string, string> {
  return Object.fromEntries(names.flatMap((name) => (filters[name] ? [[name, filters[name]]] : [])));
}

/** What chooses the studies, without their order. */
export const selectionOf = (filters: Filters) => given(filters, Object.keys(NO_FILTERS));

/** The filters as the query of a console address. */
export const addressOf = (filters: Filters): string => `?${new URLSearchParams(given(filters, Object.keys(filters)))}`;

/** Even an empty `query` asks for the total. */
export const queryOf = (filters: Filters): Query => ({
  query: '',
  sort: 'title',
  ...selectionOf(filters),
  ...given(filters, ['sort', 'descending']),
  details: true,
});

/** The stage whose inclusions are the review's included studies. `stages` are in workflow order. */
export const lastScreening = (stages: Stage[]): Stage | undefined => stages.filter((stage) => stage.profileId).at(-1);

/** The review's included studies. Without screening, those are all. */
export function includedFilters(stages: Stage[]): Filters {
  const stage = lastScreening(stages);
  return stage ? { stage: stage.id, outcome: 'Included' } : {};
}

export const showsIncluded = (filters: Filters, stages: Stage[]): boolean =>
  filters['outcome'] === 'Included' && filters['stage'] === lastScreening(stages)?.id;

export const RESULTS: Record<Schemas['ScreeningResult'], string> = {
  Included: 'Included',
  Excluded: 'Excluded',
  Conflict: 'Conflict',
  Pending: 'Undecided',
};

/** How many of a stage's studies have this outcome, or any if it is empty. */
export function totalOf(outcome: string, progress: Schemas['StageProgress']): number | undefined {
  if (!progress.complete) return undefined;
  if (!outcome) return progress.studies;
  if (!progress.screening) return undefined;
  const { included, excluded, conflict, pending, untouched } = progress.screening;
  return { Included: included, Excluded: excluded, Conflict: conflict, Pending: pending + untouched }[outcome];
}
