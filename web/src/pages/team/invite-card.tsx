import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { SecretNote } from '../../components/account/secret-note';
import { useMail } from '../../components/account/use-mail';
import { createInvitationLink } from '../../components/members/invitation-link';
import { nameOf, useMembers } from '../../components/members/members';
import { useLatestOverview } from '../../components/overview/use-overview';
import { useTeamSizes } from '../../components/members/use-team-sizes';
import { whatRolesSee } from '../../rules/blinding';
import { ROLES } from '../../rules/roles';
import { rolesToInvite } from '../../rules/team-size';
import { Field, Form } from '../../ui/controls';
import { Card, Loaded } from '../../ui/layout';
import { InviteePicker, NEWCOMER } from './invitee-picker';
import { RolePicker } from './role-picker';

type Role = Schemas['Role'];

const ABILITIES: Record<Role, string> = {
  reviewer: 'Screens studies and extracts data.',
  reconciler: 'Resolves conflicts, compares extractions and exports.',
  admin: 'Leads the review, and can do what a resolver does.',
  queryReviewer: 'Answers queries about final answers.',
  observer: 'Reads the studies and follows the progress.',
};

export function InviteCard() {
  const { api, isStrict } = useProject();
  const [chosen, setRoles] = useState<Role[]>();
  const [invitee, setInvitee] = useState<string>();
  const [link, setLink] = useState<{ url: string; hint: string }>();
  const [typed, setTyped] = useState('');
  const address = typed.trim();
  const canMail = useMail(api.client).value?.sendsInvitations;
  const members = useMembers();
  const overview = useLatestOverview();
  const sizes = useTeamSizes();
  const unlinked = members.filter((member) => member.unlinked);
  const returning = unlinked.find(({ investigatorId }) => investigatorId === invitee);
  const isAnswered = unlinked.length === 0 || invitee === NEWCOMER || returning !== undefined;
  const kept = returning?.roles ?? [];
  const suggested = kept.length > 0 ? [] : rolesToInvite([...(sizes?.values() ?? [])], members);
  const roles = [...new Set([...kept, ...(chosen ?? suggested)])];
  const sight = whatRolesSee(roles, isStrict);
  function choose(id: string) {
    setInvitee(id);
    setRoles(undefined);
    setLink(undefined);
  }
  async function invite() {
    setLink(undefined);
    const memberId = returning?.investigatorId;
    const recipient = memberId ? `${nameOf(memberId, members)} only` : 'one person';
    const delivery = address
      ? `The server will try to email it to ${address}. If it does not arrive, send it yourself.`
      : `Send it to ${recipient}.`;
    setLink({
      url: await createInvitationLink(api, roles, { memberId, address: address || undefined }),
      hint: `It gives these roles: ${roles.map((role) => ROLES[role]).join(', ')}. ${delivery} It works once and cannot be shown again.`,
    });
    setInvitee(undefined);
    setTyped('');
  }
  return (
    <Card title="Invite a colleague">
      {unlinked.length > 0 && <InviteePicker members={members} invitee={invitee} onChange={choose} />}
      <Loaded from={overview}>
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
              {sight && <small>{sight}</small>}
              {roles.length > 0 && (
                <Form submit={address ? 'Email the invitation' : 'Create a link'} onSubmit={invite}>
                  {canMail && (
                    <Field label="Their email address" hint="Optional. Without one, you send the link yourself.">
                      <input
                        type="email"
                        autocomplete="off"
                        value={typed}
                        onInput={(event) => setTyped(event.currentTarget.value)}
                      />
                    </Field>
                  )}
                </Form>
              )}
            </>
          )
        }
      </Loaded>
      {link && <SecretNote label="Invitation link" hint={link.hint} secret={link.url} />}
    </Card>
  );
}
