import type { Schemas } from '@evidenced/client';
import { useRef } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { hasWork, isUnconfigured } from '../../rules/stage-setup';

const RECOUNT_MS = 500;

/** Should a lead set this stage up before its first vote? Undefined while that loads. It is decided once. */
export function useNeedsStartCard(stage: Schemas['StageView']): boolean | undefined {
  const { hasRole, archived } = useProject();
  const isCandidate = hasRole('admin') && !archived && isUnconfigured(stage);
  const decision = useRef(isCandidate ? undefined : false);
  const { value, error } = useGet('/stages/{stage}/progress', { stage: stage.id }, undefined, {
    enabled: decision.current === undefined,
    refetchInterval: RECOUNT_MS,
  });
  if (error || (value && (hasWork(value) || value.unopened || value.ownScreening?.batched))) decision.current ??= false;
  if (value?.complete || value?.foldOff) decision.current ??= value.studies > 0;
  return decision.current;
}
