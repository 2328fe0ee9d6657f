import type { Schemas } from '@evidenced/client';
import { useLayoutEffect, useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { awaitsStart, isUnconfigured } from '../../rules/stage-setup';

const RECOUNT_MS = 500;

/** Should a lead set this stage up before her first vote? Undefined while that loads. It is decided once. */
export function useNeedsStartCard(stage: Schemas['StageView']): boolean | undefined {
  const { hasRole, archived } = useProject();
  const isCandidate = hasRole('admin') && !archived && isUnconfigured(stage);
  const [decision, setDecision] = useState(isCandidate ? undefined : false);
  const { value, error } = useGet('/stages/{stage}/progress', { stage: stage.id }, undefined, {
    enabled: decision === undefined,
    refetchInterval: RECOUNT_MS,
  });
  useLayoutEffect(() => setDecision(decision ?? (error ? false : value && awaitsStart(value))), [value, error]);
  return decision;
}
