// The list's filters as the URL holds them, and the request that they stand for.
import type { Schemas } from '@evidenced/client';
import type { ProjectApi } from '../api';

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
  import: '',
  removed: '',
  q: '',
};

export const isFiltered = (filters: Filters): boolean => Object.keys(NO_FILTERS).some((name) => filters[name]);

/** A search has an order of its own. */
export function queryOf(filters: Filters): Query {
  const names = [...Object.keys(NO_FILTERS), ...(filters['q'] ? [] : ['sort', 'descending'])];
  const given = names.filter((name) => filters[name]).map((name) => [name, filters[name]]);
  return { ...(!filters['q'] && { sort: 'title' }), ...Object.fromEntries(given), details: true };
}

/** The stage whose inclusions are the review's included studies. `stages` are in workflow order. */
export const lastScreening = (stages: Stage[]): Stage | undefined => stages.filter((stage) => stage.profileId).at(-1);

export const RESULTS: Record<Schemas['ScreeningResult'], string> = {
  Included: 'Included',
  Excluded: 'Excluded',
  Conflict: 'Conflict',
  Pending: 'Undecided',
};

/** How many studies match, where a stage's totals say so. */
export function totalOf(filters: Filters, progress?: Schemas['StageProgress']): number | undefined {
  const { stage, outcome, ...rest } = filters;
  if (!stage || !progress?.complete || isFiltered(rest)) return undefined;
  if (!outcome) return progress.studies;
  if (!progress.screening) return undefined;
  const { included, excluded, conflict, pending, untouched } = progress.screening;
  return { Included: included, Excluded: excluded, Conflict: conflict, Pending: pending + untouched }[outcome];
}
