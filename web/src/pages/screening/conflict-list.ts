// The conflicts of a stage, as the side list shows them.
import type { Schemas } from '@evidenced/client';
import type { ProjectApi } from '../../api/project-api';
import type { Decision } from '../../rules/vote';

type Profile = Schemas['ProfileView'];

/** `resolved` is set for a conflict that the user has resolved during this visit. */
export type Conflict = {
  studyId: string;
  title: string | null;
  own: unknown;
  resolved?: Decision & { id: string };
};

export const mayResolve = ({ own }: Pick<Conflict, 'own'>, profile?: Profile): boolean =>
  !own || Boolean(profile?.definition?.agreement.consensus);

/** Reads `pages` pages, and more until there is a conflict that the user may resolve. */
export async function readConflicts(api: ProjectApi, profileId: string, pages = 1) {
  const profile = await api.get('/profiles/{profile}', { profile: profileId });
  const open: Conflict[] = [];
  let cursor: string | undefined;
  do {
    const { items, next } = await api.get('/profiles/{profile}/conflicts', { profile: profileId }, { cursor });
    open.push(...items);
    cursor = next ?? undefined;
  } while (cursor && (--pages > 0 || !open.some((conflict) => mayResolve(conflict, profile))));
  return { profile, open, hasMore: cursor !== undefined };
}

export type Conflicts = Awaited<ReturnType<typeof readConflicts>>;

/** In the server's order, so that no row moves when it is resolved. */
export const withResolved = (open: Conflict[], resolved: Conflict[]): Conflict[] =>
  [...new Map([...open, ...resolved].map((each) => [each.studyId, each])).values()].sort((a, b) =>
    a.studyId < b.studyId ? -1 : 1,
  );

/** The next study after `study` that the user may resolve, starting over at the end of the list. */
export function conflictAfter({ open, profile }: Conflicts, study = ''): string | undefined {
  const ids = open.filter((conflict) => mayResolve(conflict, profile)).map(({ studyId }) => studyId);
  return ids.find((id) => id > study) ?? ids.find((id) => id !== study);
}
