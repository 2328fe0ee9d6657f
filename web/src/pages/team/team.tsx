import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { ROLES } from '../../rules/roles';
import { useProject } from '../../api/context';
import { DisclosuresCard } from '../../components/blinding/disclosures-card';
import { nameOf, useMembers } from '../../components/members/members';
import { PartnerNote } from '../../components/members/partner-note';
import { RemindButton } from '../../components/members/remind-button';
import { unlinkedNames } from '../../components/members/unlinked';
import { isWaiting, useWaitingMembers } from '../../components/members/waiting';
import { Button } from '../../ui/controls';
import { count, dateTime, words } from '../../rules/format';
import { Badge, Card, Note, Page, PagedList } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { MoreMenu } from '../../ui/more-menu';
import { isReachable } from '../../rules/reminders';
import { LeavingDialog } from './leaving-dialog';
import { hasNamesake, sharedNames } from './namesakes';
import { InviteCard } from './invite-card';
import { RolePicker } from './role-picker';
import { WithdrawWork } from './withdraw-work';

type Role = Schemas['Role'];

type MemberProps = { member: Schemas['MemberView']; waits: boolean; onLeave: () => void; onWithdraw: () => void };

/** Asked before somebody who may be an unlinked member starts to review under another id. */
function questionBefore(roles: Role[], member: Schemas['MemberView'], members: Schemas['MemberView'][]) {
  const others = unlinkedNames(members, 'disjunction');
  const isAdded = roles.some(
    (role) => !member.roles.includes(role) && (role === 'reviewer' || member.roles.length === 0),
  );
  if (!others || !isAdded || member.unlinked || member.accountId) return undefined;
  return `Continue only if this person is not ${others} from before the move, or their votes would count twice. Otherwise ask the server’s operator to link them.`;
}

function Member({ member, waits, onLeave, onWithdraw }: MemberProps) {
  const { api, me, archived } = useProject(),
    [roles, setRoles] = useState<Role[]>();
  const [base, setBase] = useState(member.version);
  const { investigatorId, version } = member,
    members = useMembers(),
    name = member.name ?? nameOf(investigatorId, members);
  function edit() {
    setRoles(member.roles);
    setBase(version);
  }
  const save = (chosen: Role[]) =>
    api
      .post(
        '/members',
        {},
        { investigatorId, roles: chosen, base: { version: base } },
        { label: `Change the roles of ${name}` },
      )
      .then(() => setRoles(undefined));
  return (
    <>
      <div class="grow">
        <p>
          <strong>{name}</strong>
        </p>
        {member.linkedAt && !member.unlinked && (
          <p>
            <small>
              Account linked by{' '}
              {member.linkedBy
                ? `an invitation from ${nameOf(member.linkedBy, members)}`
                : 'the operator or a server administrator'}
              , {dateTime(member.linkedAt)}
            </small>
          </p>
        )}
        {!member.unlinked && hasNamesake(member, members) && (
          <details>
            <summary>
              Shares this name. {version === 1 ? 'Joined' : 'Last changed'} {dateTime(member.changedAt)}.
            </summary>
            <small>
              Their Account page shows the id <code>{member.accountId ?? investigatorId}</code>
            </small>
          </details>
        )}
      </div>
      {roles ? (
        <>
          <RolePicker label={`Roles of ${name}`} roles={roles} onChange={setRoles} />
          <Button kind="quiet" onClick={() => setRoles(undefined)}>
            Cancel
          </Button>
          <Button
            kind={roles.length > 0 ? 'primary' : 'danger'}
            confirm={questionBefore(roles, member, members)}
            onClick={() => save(roles)}
          >
            {roles.length > 0 ? 'Save roles' : 'Remove from the project'}
          </Button>
        </>
      ) : (
        <>
          {member.unlinked && <Badge tone="warn">{waits ? 'Waiting for confirmation' : 'No account linked'}</Badge>}
          {member.disabled && <Badge tone="warn">Account disabled</Badge>}
          {member.roles.length === 0 && !member.unlinked ? (
            <small>Former member</small>
          ) : (
            member.roles.map((role) => <Badge>{ROLES[role]}</Badge>)
          )}
          {investigatorId !== me && isReachable(member) && !archived && (
            <RemindButton member={investigatorId} name={name} />
          )}
          <MoreMenu of={name}>
            <Button onClick={edit}>Change roles</Button>
            {investigatorId !== me && (
              <>
                <Button onClick={onLeave}>
                  {member.roles.length > 0 ? 'Leaves the review' : 'Pass on their work'}
                </Button>
                <Button onClick={onWithdraw}>Withdraw work</Button>
              </>
            )}
          </MoreMenu>
        </>
      )}
    </>
  );
}

function stateOf(invitation: Schemas['InvitationView']): string {
  if (invitation.declined) return 'Declined';
  return isWaiting(invitation) ? 'Waiting for confirmation' : words(invitation.state);
}

function recipientOf({ memberId, address }: Schemas['InvitationView'], members: Schemas['MemberView'][]): string {
  const names = [memberId && nameOf(memberId, members), address].filter(Boolean);
  return names.length > 0 ? `For ${names.join(', ')}: ` : '';
}

export function TeamPage() {
  const { api } = useProject();
  const members = useMembers();
  const waiting = useWaitingMembers(members);
  const unlinked = unlinkedNames(members, 'conjunction', waiting);
  const [withdrawing, setWithdrawing] = useState<Schemas['MemberView']>(),
    [done, setDone] = useState('');
  const [query, setQuery] = useQueryState();
  const leaving = members.find(({ investigatorId }) => investigatorId === query['leaving']);
  function endLeaving(message = '') {
    setQuery({ leaving: undefined, stays: undefined });
    setDone(message);
  }
  function endWithdrawal(message = '') {
    setWithdrawing(undefined);
    setDone(message);
  }
  return (
    <Page title="Team" lead="Reviewers screen and extract. Resolvers and administrators resolve conflicts.">
      {sharedNames(members).map((name) => (
        <Note key={name} tone="warn">
          More than one member is named “{name}”. One person with two accounts counts as two independent reviewers. If
          that is the case, choose Withdraw work under ⋯ beside one of the accounts. You see a preview first.
        </Note>
      ))}
      {unlinked && (
        <Note>
          No account is linked to {unlinked} yet. Invite them by name below, even if they have an account on this
          server. They continue their own work once a server administrator has confirmed their account.
        </Note>
      )}
      {waiting.map((id) => (
        <Note key={id}>
          The invitation for {nameOf(id, members)} has been used. The server’s operator, or a server administrator
          outside this project, must now confirm the account.
        </Note>
      ))}
      <PartnerNote />
      {done && <Note tone="good">{done}</Note>}
      {leaving && (
        <LeavingDialog
          key={leaving.investigatorId}
          member={leaving}
          suggestsStaying={query['stays'] === 'true'}
          name={nameOf(leaving.investigatorId, members)}
          onClose={() => endLeaving()}
          onDone={() => endLeaving('Their finished work stays, and the rest is free for the other reviewers.')}
        />
      )}
      {withdrawing && (
        <WithdrawWork
          member={withdrawing}
          name={nameOf(withdrawing.investigatorId, members)}
          onClose={() => endWithdrawal()}
          onDone={({ studies }) =>
            endWithdrawal(`The account’s work on ${count(studies, 'study', 'studies')} is withdrawn.`)
          }
        />
      )}
      <Card title="Members">
        <PagedList load={(page) => api.get('/members', {}, page)} empty={null}>
          {(member) => (
            <Member
              member={member}
              waits={waiting.includes(member.investigatorId)}
              onLeave={() => setQuery({ leaving: member.investigatorId })}
              onWithdraw={() => setWithdrawing(member)}
            />
          )}
        </PagedList>
      </Card>
      <InviteCard />
      <Card title="Invitations">
        <PagedList load={(page) => api.get('/invitations', {}, page)} empty="Nobody has been invited yet.">
          {(invitation) => (
            <>
              <div class="grow">
                <p>
                  {invitation.acceptedBy
                    ? `${nameOf(invitation.acceptedBy, members)} joined: `
                    : recipientOf(invitation, members)}
                  {invitation.roles.map((role) => ROLES[role]).join(', ')}
                </p>
                <small>
                  {invitation.state === 'pending'
                    ? `Expires ${dateTime(invitation.expiresAt)}`
                    : `Created ${dateTime(invitation.createdAt)}`}
                </small>
              </div>
              {(invitation.state === 'pending' || invitation.address) && (
                <Button
                  kind="quiet"
                  onClick={() => api.post('/invitations/{invitation}/revoke', { invitation: invitation.id })}
                >
                  {invitation.state === 'pending' ? 'Revoke' : 'Forget the address'}
                </Button>
              )}
              <Badge tone={invitation.state === 'accepted' ? 'good' : undefined}>{stateOf(invitation)}</Badge>
            </>
          )}
        </PagedList>
      </Card>
      <DisclosuresCard />
    </Page>
  );
}
