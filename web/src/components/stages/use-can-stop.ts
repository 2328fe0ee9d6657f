import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { count } from '../../rules/format';
import type { Action } from '../../rules/overview';

const REFRESH_MS = 60_000;

export type StopOffer = Action & { stage: Schemas['StageView']; text: string };

/** For a lead, those of `stages` whose stopping test passes. It is read by the clock, so that a vote costs no request. */
export function useCanStop(stages: Schemas['StageView'][]): StopOffer[] {
  const { api, archived, hasRole } = useProject();
  const ranked = stages.filter(
    ({ order, screeningClosed, status }) => order === 'priority' && !screeningClosed && status === 'Active',
  );
  const ids = hasRole('admin') && !archived ? ranked.map(({ id }) => id) : [];
  const { value } = useRead(
    ['can stop', ids],
    () => Promise.all(ids.map(async (stage) => [stage, await api.get('/stages/{stage}/ranking', { stage })] as const)),
    { enabled: ids.length > 0, refetchInterval: REFRESH_MS, meta: { isSnapshot: true } },
  );
  const rankings = new Map(value);
  return ranked.flatMap((stage) => {
    const { stopping, untouched = 0 } = rankings.get(stage.id) ?? {};
    if (!stopping?.canStop || untouched === 0) return [];
    const text = `The stopping test passes: you can leave ${count(untouched, 'study', 'studies')} unscreened`;
    return [{ stage, text, label: 'See the test', path: `stopping/${stage.id}` }];
  });
}
