import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';

/** Screening that follows no other is of abstracts, so it shows only a full text that is already there. */
export function useShowsFullText(profile: string | null | undefined, study?: Schemas['StudyView']): boolean {
  const { stages } = useProject();
  const needsFullText = stages.some((stage) => stage.profileId === profile && stage.requiresInclude);
  return needsFullText || study?.retrieval === 'retrieved';
}
