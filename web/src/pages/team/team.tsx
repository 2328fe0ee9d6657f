import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { ok } from '../../api/project-api';
import { consoleUrl } from '../../api/auth';
import { ROLES } from '../../rules/roles';
import { useProject } from '../../api/context';
import { nameOf, useMembers } from '../../components/members/members';
import { PartnerNote } from '../../components/members/partner-note';
import { useIsPair } from '../../components/members/use-is-pair';
import { Button, Choice, Field } from '../../ui/controls';
import { count, dateTime, toggled, words } from '../../rules/format';
import { Badge, Card, Loaded, Note, Page, PagedList } from '../../ui/layout';
import { hasNamesake, sharedNames } from './namesakes';
import { WithdrawWork } from './withdraw-work';
import { tracked } from '../../api/commands';

type Role = Schemas['Role'];

const ABILITIES: Record<Role, string> = {
  reviewer: 'Screens studies and extracts data.',
  reconciler: 'Resolves conflicts, compares extractions and exports.',
  admin: 'Leads the review, and can do what a reconciler does.',
  queryReviewer: 'Answers queries about final answers.',
  observer: 'Reads the studies and follows the progress.',
};

function RolePicker({ label, roles, onChange }: { label: string; roles: Role[]; onChange: (roles: Role[]) => void }) {
  return (
    <div class="row tight" role="group" aria-label={label}>
      {(Object.keys(ROLES) as Role[]).map((role) => (
        <Choice checked={roles.includes(role)} onChange={() => onChange(toggled(roles, role))}>
          {ROLES[role]}
        </Choice>
      ))}
    </div>
  );
}

type MemberProps = { member: Schemas['MemberView']; onWithdraw: () => void };

function Member({ member, onWithdraw }: MemberProps) {
  const { api, me } = useProject(),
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
        {hasNamesake(member, members) && (
          <small>
            Shares this name. {version === 1 ? 'Joined' : 'Last changed'} {dateTime(member.changedAt)}. Their Account
            page shows the id <code>{investigatorId}</code>
          </small>
        )}
      </div>
      {roles ? (
        <>
          <RolePicker label={`Roles of ${name}`} roles={roles} onChange={setRoles} />
          <Button kind="quiet" onClick={() => setRoles(undefined)}>
            Cancel
          </Button>
          <Button kind={roles.length > 0 ? 'primary' : 'danger'} onClick={() => save(roles)}>
            {roles.length > 0 ? 'Save roles' : 'Remove from the project'}
          </Button>
        </>
      ) : (
        <>
          {member.roles.length === 0 ? (
            <small>Former member</small>
          ) : (
            member.roles.map((role) => <Badge>{ROLES[role]}</Badge>)
          )}
          <Button kind="quiet" onClick={edit}>
            Change roles
          </Button>
          {investigatorId !== me && (
            <Button kind="quiet" onClick={onWithdraw}>
              Withdraw work
            </Button>
          )}
        </>
      )}
    </>
  );
}

export function TeamPage() {
  const { api } = useProject();
  const [chosen, setRoles] = useState<Role[]>(),
    [url, setUrl] = useState(''),
    [copied, setCopied] = useState('');
  const members = useMembers();
  const isPair = useIsPair();
  // Somebody who joins a complete pair is not given the exports unasked.
  const invitesPartner = isPair.value && members.filter((member) => member.roles.includes('reviewer')).length < 2;
  const roles: Role[] = chosen ?? (invitesPartner ? ['reviewer', 'reconciler'] : ['reviewer']);
  const [withdrawing, setWithdrawing] = useState<Schemas['MemberView']>(),
    [done, setDone] = useState('');
  function endWithdrawal(message = '') {
    setWithdrawing(undefined);
    setDone(message);
  }
  async function invite() {
    setUrl('');
    const { secret } = ok(
      await tracked('Create an invitation', (patience) => api.client.people.invite(api.project, { roles }, patience)),
    );
    setUrl(`${consoleUrl}#/join/${api.project}/${secret}`);
  }
  return (
    <Page title="Team" lead="Reviewers screen and extract. Reconcilers and administrators resolve conflicts.">
      {sharedNames(members).map((name) => (
        <Note key={name} tone="warn">
          More than one member is named “{name}”. One person with two accounts counts as two independent reviewers. If
          that is the case, choose Withdraw work beside one of the accounts. You see a preview first.
        </Note>
      ))}
      <PartnerNote />
      {done && <Note tone="good">{done}</Note>}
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
          {(member) => <Member member={member} onWithdraw={() => setWithdrawing(member)} />}
        </PagedList>
      </Card>
      <Card title="Invite a colleague">
        <Loaded from={isPair}>
          {() =>
            members.length > 0 && (
              <>
                <RolePicker label="Roles of the invitation" roles={roles} onChange={setRoles} />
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
        {url && (
          <Note tone="good">
            <div class="row inline grow">
              <Field label="Invitation link" hint="Send it to one person. It works once and cannot be shown again.">
                <input readOnly value={url} onFocus={(event) => event.currentTarget.select()} />
              </Field>
              <Button onClick={() => navigator.clipboard.writeText(url).then(() => setCopied(url))}>
                {copied === url ? 'Copied' : 'Copy'}
              </Button>
            </div>
          </Note>
        )}
      </Card>
      <Card title="Invitations">
        <PagedList load={(page) => api.get('/invitations', {}, page)} empty="Nobody has been invited yet.">
          {(invitation) => (
            <>
              <div class="grow">
                <p>{invitation.roles.map((role) => ROLES[role]).join(', ')}</p>
                <small>
                  {invitation.state === 'pending'
                    ? `Expires ${dateTime(invitation.expiresAt)}`
                    : `Created ${dateTime(invitation.createdAt)}`}
                </small>
              </div>
              {invitation.state === 'pending' && (
                <Button
                  kind="quiet"
                  onClick={() => api.post('/invitations/{invitation}/revoke', { invitation: invitation.id })}
                >
                  Revoke
                </Button>
              )}
              <Badge tone={invitation.state === 'accepted' ? 'good' : undefined}>{words(invitation.state)}</Badge>
            </>
          )}
        </PagedList>
      </Card>
    </Page>
  );
}
