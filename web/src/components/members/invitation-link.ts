import type { Schemas } from '@evidenced/client';
import { consoleUrl } from '../../api/auth';
import { tracked } from '../../api/commands';
import { ok, type ProjectApi } from '../../api/project-api';

/** Creates an invitation, and resolves to its link. With `memberId`, the invitee continues that member's work. With `address`, the server tries to mail the link. */
export async function createInvitationLink(
  api: ProjectApi,
  roles: Schemas['Role'][],
  { memberId, address }: Pick<Schemas['InvitationRequest'], 'memberId' | 'address'> = {},
): Promise<string> {
  const { secret } = ok(
    await tracked('Create an invitation', (patience) =>
      api.client.people.invite(api.project, { roles, memberId, address }, patience),
    ),
  );
  return `${consoleUrl}#/join/${api.project}/${secret}`;
}
