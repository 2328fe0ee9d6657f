import type { Client, Schemas } from '@evidenced/client';
import { bodyOf } from '../../api/project-api';
import { invitationText } from '../../rules/roles';
import { useLoad } from '../../ui/hooks';

/** Joining reports what is wrong with an invitation, so a failed preview does not. */
export function InvitationText({ client, project, secret }: { client: Client; project: string; secret: string }) {
  const { value } = useLoad(
    async () => bodyOf<Schemas['InvitationPreview']>(await client.people.previewJoin(project, secret)),
    [project, secret],
  );
  return <p>{value ? invitationText(value) : 'A colleague has asked you to join their review.'}</p>;
}
