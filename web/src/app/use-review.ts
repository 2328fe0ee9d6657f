import { useProject } from '../api/context';
import { useAll } from '../api/query';
import type { Review } from './menu-model';

/** What decides which pages the user needs. */
export function useReview(): Review {
  const { stages, hasRole } = useProject();
  const screenings = stages.filter(({ profileId }) => profileId);
  const enabled = screenings.length > 0 && hasRole('admin', 'reconciler');
  const profiles = useAll('/profiles', {}, undefined, { enabled }).value;
  const hasOneVote = (profileId: unknown) =>
    profiles?.find(({ id }) => id === profileId)?.definition?.agreement.mode === 'single';
  return {
    hasRole,
    hasScreening: screenings.length > 0,
    hasForms: stages.some(({ formId }) => formId),
    isScreenedAlone: screenings.every(({ profileId }) => hasOneVote(profileId)),
  };
}
