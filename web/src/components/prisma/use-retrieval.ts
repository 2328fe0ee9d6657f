import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { confirmLeaving } from '../plots/confirm-leaving';

export type Status = Schemas['RetrievalStatus'];

export const STATUSES: Record<Status, string> = {
  sought: 'Requested',
  retrieved: 'Retrieved',
  notRetrieved: 'Not retrieved',
};

/** Records whether a study's full text could be obtained. Asks first if the study would leave a plot. */
export function useRetrieval(study: string, baseStatus: Status | undefined) {
  const { api, hasRole } = useProject();
  return async (status: Status) => {
    const mayLeave = status === 'notRetrieved' && hasRole('admin', 'reconciler');
    if (mayLeave && !(await confirmLeaving(api, study, 'Record that the full text was not retrieved?'))) return;
    await api.post('/studies/{study}/retrieval', { study }, { status, baseStatus });
  };
}
