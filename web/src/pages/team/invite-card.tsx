import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { consoleUrl } from '../../api/auth';
import { tracked } from '../../api/commands';
import { useProject } from '../../api/context';
import { ok } from '../../api/project-api';
import { SecretNote } from '../../components/account/secret-note';
import { nameOf, useMembers } from '../../components/members/members';
import { useIsPair } from '../../components/members/use-is-pair';
import { ROLES } from '../../rules/roles';
import { Button } from '../../ui/controls';
import { Card, Loaded } from '../../ui/layout';
import { InviteePicker, NEWCOMER } from './invitee-picker';
import { RolePicker } from './role-picker';

type Role = Schemas['Role'];

const ABILITIES: Record<Role, string> = {
  reviewer: 'Screens studies and extracts data.',
  reconciler: 'Resolves conflicts, compares extractions and exports.',
  admin: 'Leads the review, and can do what a reconciler does.',
  queryReviewer: 'Answers queries about final answers.',
  observer: 'Reads the studies and follows the progress.',
};

export function InviteCard() {
  const { api } = useProject();
  const [chosen, setRoles] = useState<Role[]>();
  const [invitee, setInvitee] = useState<string>();
  const [link, setLink] = useState<{ url: string; recipient: string }>();
  const members = useMembers();
  const isPair = useIsPair();
  const unlinked = members.filter((member) => member.unlinked);
  const returning = unlinked.find(({ investigatorId }) => investigatorId === invitee);
  const isAnswered = unlinked.length === 0 || invitee === NEWCOMER || returning !== undefined;
  // Somebody who joins a complete pair is not given the exports unasked.
  const invitesPartner = isPair.value && members.filter((member) => member.roles.includes('reviewer')).length < 2;
  const kept = returning?.roles ?? [];
  const suggested: Role[] = kept.length > 0 ? [] : invitesPartner ? ['reviewer', 'reconciler'] : ['reviewer'];
  const roles = [...new Set([...kept, ...(chosen ?? suggested)])];
  function choose(id: string) {
    setInvitee(id);
    setRoles(undefined);
    setLink(undefined);
  }
  async function invite() {
    setLink(undefined);
    const memberId = returning?.investigatorId;
    const { secret } = ok(
      await tracked('Create an invitation', (patience) =>
        api.client.people.invite(api.project, { roles, memberId }, patience),
      ),
    );
    setLink({
      url: `${consoleUrl}#/join/${api.project}/${secret}`,
      recipient: memberId ? `${nameOf(memberId, members)} only` : 'one person',
    });
    setInvitee(undefined);
  }
  return (
    <Card title="Invite a colleague">
      {unlinked.length > 0 && <InviteePicker members={members} invitee={invitee} onChange={choose} />}
      <Loaded from={isPair}>
        {() =>
          members.length > 0 &&
          isAnswered && (
            <>
              <RolePicker label="Roles of the invitation" roles={roles} onChange={setRoles} />
              {kept.length > 0 && (
                <small>They keep their present roles. To remove one, choose Change roles above.</small>
              )}
              {roles.map((role) => (
                <small>
                  {ROLES[role]}: {ABILITIES[role]}
                </small>
              ))}
              {roles.includes('reviewer') && roles.includes('reconciler') && (
                <small>
                  With both roles, they see other votes and answers once a study has all its reviews. Only the exports
                  and the API show extractions earlier.
                </small>
              )}
              <div class="row">
                <Button kind="primary" disabled={roles.length === 0} onClick={invite}>
                  Create a link
                </Button>
              </div>
            </>
          )
        }
      </Loaded>
      {link && (
        <SecretNote
          label="Invitation link"
          hint={`Send it to ${link.recipient}. It works once and cannot be shown again.`}
          secret={link.url}
        />
      )}
    </Card>
  );
}
