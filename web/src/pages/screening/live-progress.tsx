import { useLayoutEffect, useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { REFRESH_MS } from '../../components/study/highlights';
import { OwnProgress } from '../../components/stages/own-progress';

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
