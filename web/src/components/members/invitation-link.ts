import type { Schemas } from '@evidenced/client';
import { consoleUrl } from '../../api/auth';
import { tracked } from '../../api/commands';
import { ok, type ProjectApi } from '../../api/project-api';

/** Creates an invitation, and resolves to its link. With `memberId`, the invitee continues that member's work. */
export async function createInvitationLink(
  api: ProjectApi,
  roles: Schemas['Role'][],
  memberId?: string,
): Promise<string> {
  const { secret } = ok(
    await tracked('Create an invitation', (patience) =>
      api.client.people.invite(api.project, { roles, memberId }, patience),
    ),
  );
  return `${consoleUrl}#/join/${api.project}/${secret}`;
}
