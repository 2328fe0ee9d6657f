import type { ComponentType } from 'preact';
import { createContext } from 'preact';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';

const POLL_MS = 30_000;

/** `stage` is the one that a new message belongs to, unless its writer chooses another. */
export type DiscussionProps = { study: string; stage?: string };

export type EntriesProps = { study: string; onReply: (contact: { contactId: string; stageId?: string }) => void };

/** The frame loads the entries on demand. The box is in the first script, so that no key is lost meanwhile. */
export const LazyEntries = createContext<ComponentType<EntriesProps>>(() => null);

export const useDiscussion = (study: string, enabled = true) =>
  useGet('/studies/{study}/discussion', { study }, undefined, { enabled, refetchInterval: POLL_MS });

export function useCanWrite(): boolean {
  const { archived, hasRole } = useProject();
  return !archived && hasRole('admin', 'reviewer', 'reconciler', 'queryReviewer');
}
