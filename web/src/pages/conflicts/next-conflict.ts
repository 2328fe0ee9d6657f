import type { Schemas } from '@evidenced/client';
import type { ProjectApi } from '../../api/project-api';

export const maySettle = (conflict: { own: unknown }, profile?: Schemas['ProfileView']): boolean =>
  !conflict.own || Boolean(profile?.definition?.agreement.consensus);

/** The study of the first conflict that the user may settle. */
export async function nextConflict(api: ProjectApi, profile: Schemas['ProfileView']): Promise<string | undefined> {
  let cursor: string | undefined;
  do {
    const { items, next } = await api.get('/profiles/{profile}/conflicts', { profile: profile.id }, { cursor });
    const found = items.find((conflict) => maySettle(conflict, profile));
    if (found) return found.studyId;
    cursor = next ?? undefined;
  } while (cursor);
  return undefined;
}
