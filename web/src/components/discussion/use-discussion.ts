import type { ComponentType } from 'preact';
import { createContext } from 'preact';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';

const POLL_MS = 30_000;

/** `stage` is the one that a new message belongs to, unless its writer chooses another. */
export type DiscussionProps = { study: string; stage?: string };

/** The discussion is not in the first script, so screening gets it from the frame, which loads it on demand. */
export const LazyDiscussion = createContext<ComponentType<DiscussionProps>>(() => null);

export const useDiscussion = (study: string, enabled = true) =>
  useGet('/studies/{study}/discussion', { study }, undefined, { enabled, refetchInterval: POLL_MS });

export function useCanWrite(): boolean {
  const { archived, hasRole } = useProject();
  return !archived && hasRole('admin', 'reviewer', 'reconciler', 'queryReviewer');
}
