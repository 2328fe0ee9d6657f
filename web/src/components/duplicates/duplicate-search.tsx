// The search for duplicates, which the Duplicates page and every import start.
import type { OperationView } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { OperationProgress } from '../../ui/operation';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { count } from '../../rules/format';
import { useLoad } from '../../ui/hooks';
import { ErrorNote, Note } from '../../ui/layout';

/** `status` shows the running search, the result of those given to `watch`, or that one is needed. */
export function useDuplicateSearch({ linksToPairs = false } = {}) {
  const { api, link } = useProject();
  const { queued = 0, unsearched, runningSearchId } = useGet('/duplicates/count', {}).value ?? {};
  const [watched, watch] = useState<string[]>([]);
  const [progress, setProgress] = useState<OperationView>();
  const ids = [...new Set(watched.concat(runningSearchId ?? []))];
  const ended = useLoad(() => Promise.all(ids.map((id) => api.succeeded(id, setProgress))), [ids.join()]);
  const hasResult = ids.length > 0 && ended.value?.map(({ id }) => id).join() === ids.join();
  const isRunning = ids.length > 0 && !hasResult && !ended.error;
  const merged = (ended.value ?? []).reduce((sum, { result }) => sum + (result?.duplicates?.merged ?? 0), 0);
  const start = async () =>
    watch([runningSearchId ?? (await api.post('/duplicates/find', {}, {}, { refresh: false })).id]);
  const status = (
    <>
      {isRunning && <p role="status">Looking for duplicates…</p>}
      <OperationProgress operation={progress} />
      <ErrorNote error={ended.error} />
      {unsearched && !isRunning && (
        <Note tone="warn">
          <span class="grow">
            {count(unsearched, 'imported study has', 'imported studies have')} not been searched for duplicates.
          </span>
          {linksToPairs && <a href={link('duplicates')}>Go to Duplicates</a>}
        </Note>
      )}
      {hasResult && (
        <Note tone={queued > 0 ? 'warn' : 'good'}>
          <span class="grow">
            Merged {count(merged, 'duplicate')}, with {count(queued, 'pair')} to check.
          </span>
          {linksToPairs && queued > 0 && <a href={link('duplicates')}>Check the pairs</a>}
        </Note>
      )}
    </>
  );
  return { start, watch, status };
}
