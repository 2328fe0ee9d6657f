// The search for duplicates, which the Duplicates page and every import start.
import type { OperationView } from '@evidenced/client';
import { useRef, useState } from 'preact/hooks';
import { OperationProgress } from '../../ui/operation';
import { useProject } from '../../api/context';
import { count } from '../../rules/format';
import { useAction } from '../../ui/hooks';
import { ErrorNote, Note } from '../../ui/layout';

/** `status` shows the progress and the result. */
export function useDuplicateSearch({ linksToPairs = false } = {}) {
  const { api, link } = useProject();
  const [search, setSearch] = useState<OperationView>();
  const action = useAction();
  const found = search?.status === 'succeeded' ? search.result?.duplicates : undefined;
  const isWanted = useRef(false);
  // A search that is running has not seen a newer import, so another follows it.
  function start() {
    isWanted.current = true;
    return action.run(async () => {
      while (isWanted.current) {
        isWanted.current = false;
        await api.succeeded((await api.post('/duplicates/find', {}, {})).id, setSearch);
      }
    });
  }
  const status = (
    <>
      {action.busy && <p role="status">Looking for duplicates…</p>}
      <OperationProgress operation={search} />
      <ErrorNote error={action.error} />
      {found && (
        <Note tone={found.queued > 0 ? 'warn' : 'good'}>
          <span class="grow">
            Merged {count(found.merged, 'duplicate')} and found {count(found.queued, 'pair')} to check.
          </span>
          {linksToPairs && found.queued > 0 && <a href={link('duplicates')}>Check the pairs</a>}
        </Note>
      )}
    </>
  );
  return { start, status, found };
}
