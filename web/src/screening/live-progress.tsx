import { useLayoutEffect, useState } from 'preact/hooks';
import { useProject } from '../context';
import { useRead } from '../ui/query';
import { REFRESH_MS } from './highlights';
import { OwnProgress } from './own-progress';

/** The server's numbers, read again when a vote has been sent and when `version` changes. */
export function LiveProgress({ stage, version }: { stage: string; version: unknown }) {
  const { api } = useProject();
  const [sent, setSent] = useState(0);
  useLayoutEffect(() => {
    let isCurrent = true;
    void api.client.votes.settled().then(() => isCurrent && setSent((before) => before + 1));
    return () => void (isCurrent = false);
  }, [version]);
  const { value } = useRead(['progress', stage, sent], () => api.get('/stages/{stage}/progress', { stage }), {
    enabled: sent > 0,
    refetchInterval: REFRESH_MS,
  });
  return value ? <OwnProgress progress={value} /> : <div class="own-progress" />;
}
