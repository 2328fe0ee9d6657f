// The project's members, for those who may list them.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useAll } from '../../api/query';

type Member = Schemas['MemberView'];

/** Empty while loading, and for roles that may not list the members. */
export function useMembers(): Member[] {
  const { hasRole } = useProject();
  return useAll('/members', {}, undefined, { enabled: hasRole('admin', 'reconciler') }).value ?? [];
}

export function nameOf(id: string, members: Member[]): string {
  const at = members.findIndex((member) => member.investigatorId === id);
  return at < 0 ? 'A member' : (members[at]?.name ?? `Unnamed member ${at + 1}`);
}

/** The options of a `select`: the members who have one of `roles`, or else any role. */
export function MemberOptions({ roles, except }: { roles?: Schemas['Role'][]; except?: string }) {
  const members = useMembers();
  return (
    <>
      {members
        .filter((member) => member.investigatorId !== except)
        .filter((member) => member.roles.some((role) => !roles || roles.includes(role)))
        .map(({ investigatorId }) => (
          <option key={investigatorId} value={investigatorId}>
            {nameOf(investigatorId, members)}
          </option>
        ))}
    </>
  );
}
