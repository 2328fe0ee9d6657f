import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useAction } from '../../ui/hooks';
import { Choice } from '../../ui/controls';
import { titleOf } from '../../rules/format';
import { ErrorNote } from '../../ui/layout';
import { confirmLeaving } from '../plots/confirm-leaving';
import { useStudy } from '../study/study-link';

type Status = Schemas['RetrievalStatus'];

const STATUSES: Record<Status, string> = { sought: 'Requested', retrieved: 'Retrieved', notRetrieved: 'Not retrieved' };

/** Whether a study's full text could be obtained. */
export function RetrievalStatus({ study }: { study: string }) {
  const { api, hasRole } = useProject();
  const { value, error } = useStudy(study);
  const action = useAction();
  async function record(status: Status) {
    const mayLeave = status === 'notRetrieved' && hasRole('admin', 'reconciler');
    if (mayLeave && !(await confirmLeaving(api, study, 'Record that the full text was not retrieved?'))) return;
    await api.post('/studies/{study}/retrieval', { study }, { status, baseStatus: value?.retrieval });
  }
  return (
    <>
      {value && (
        <div class="row tight" role="group" aria-label={`Full text of ${titleOf(value)}`}>
          {(Object.keys(STATUSES) as Status[]).map((status) => (
            <Choice type="radio" checked={value.retrieval === status} onChange={() => action.run(() => record(status))}>
              {STATUSES[status]}
            </Choice>
          ))}
        </div>
      )}
      <ErrorNote error={action.error ?? error} />
    </>
  );
}
