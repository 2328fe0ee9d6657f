import { useAction } from '../../ui/hooks';
import { Choice } from '../../ui/controls';
import { titleOf } from '../../rules/format';
import { ErrorNote } from '../../ui/layout';
import { useStudy } from '../study/study-link';
import { STATUSES, useRetrieval, type Status } from './use-retrieval';

/** Whether a study's full text could be obtained. */
export function RetrievalStatus({ study }: { study: string }) {
  const { value, error } = useStudy(study);
  const action = useAction();
  const record = useRetrieval(study, value?.retrieval);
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
