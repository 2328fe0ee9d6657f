import { useProject } from '../api/context';
import { useAll, useGet } from '../api/query';
import type { Review } from './menu-model';

function useHasNothingToRate(enabled: boolean): boolean {
  const protocol = useGet('/protocol', {}, { statementsOnly: true }, { enabled }).value;
  const isScoping = enabled && protocol?.statements.kind === 'scoping';
  const tables = useGet('/grade-tables', {}, undefined, { enabled: isScoping }).value;
  const analyses = useGet('/analyses', {}, undefined, { enabled: isScoping }).value;
  return isScoping && !tables?.items.length && !analyses?.items.length;
}

/** What decides which pages the user needs. */
export function useReview(): Review {
  const { stages, hasRole } = useProject();
  const screenings = stages.filter(({ profileId }) => profileId);
  const enabled = screenings.length > 0 && hasRole('admin', 'reconciler');
  const profiles = useAll('/profiles', {}, undefined, { enabled }).value;
  const hasOneVote = (profileId: unknown) =>
    profiles?.find(({ id }) => id === profileId)?.definition?.agreement.mode === 'single';
  const hasForms = stages.some(({ formId }) => formId);
  const hasNothingToRate = useHasNothingToRate(hasForms && hasRole('admin', 'reconciler'));
  return {
    hasRole,
    hasScreening: screenings.length > 0,
    hasForms,
    hasNothingToRate,
    isScreenedAlone: screenings.every(({ profileId }) => hasOneVote(profileId)),
  };
}
