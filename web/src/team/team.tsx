import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { ok } from '../api';
import { consoleUrl } from '../auth';
import { useProject } from '../context';
import { nameOf, useMembers } from '../ui/members';
import { Button, Choice, Field } from '../ui/controls';
import { dateTime, toggled, words } from '../ui/format';
import { Badge, Card, Note, Page, PagedList } from '../ui/layout';

type Role = Schemas['Role'];

export const ROLES: Record<Role, string> = {
  reviewer: 'Reviewer',
  reconciler: 'Reconciler',
  admin: 'Administrator',
  queryReviewer: 'Query reviewer',
  observer: 'Observer',
};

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

function Member({ member, reload }: { member: Schemas['MemberView']; reload: () => Promise<void> }) {
  const { api, refresh } = useProject(),
    [roles, setRoles] = useState<Role[]>();
  const { investigatorId, version } = member,
    members = useMembers(),
    name = member.name ?? nameOf(investigatorId, members);
  const save = (chosen: Role[]) =>
    api
      .post('/members', {}, { investigatorId, roles: chosen, base: { version } })
      .then(refresh)
      .then(reload)
      .then(() => setRoles(undefined));
  return (
    <>
      <strong class="grow">{name}</strong>
      {roles ? (
        <>
          <RolePicker label={`Roles of ${name}`} roles={roles} onChange={setRoles} />
          <Button kind="quiet" onClick={() => reload().then(() => setRoles(undefined))}>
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
          <Button kind="quiet" onClick={() => setRoles(member.roles)}>
            Change roles
          </Button>
        </>
      )}
    </>
  );
}

export function TeamPage() {
  const { api } = useProject();
  const [roles, setRoles] = useState<Role[]>(['reviewer']),
    [url, setUrl] = useState(''),
    [copied, setCopied] = useState('');
  async function invite() {
    setUrl('');
    const { secret } = ok(await api.client.people.invite(api.project, { roles }));
    setUrl(`${consoleUrl}#/join/${api.project}/${secret}`);
  }
  return (
    <Page title="Team" lead="Reviewers screen and extract. Reconcilers and administrators resolve conflicts.">
      <Card title="Members">
        <PagedList load={(page) => api.get('/members', {}, page)} empty={null}>
          {(member, reload) => <Member member={member} reload={reload} />}
        </PagedList>
      </Card>
      <Card title="Invite a colleague">
        <RolePicker label="Roles of the invitation" roles={roles} onChange={setRoles} />
        {roles.map((role) => (
          <small>
            {ROLES[role]}: {ABILITIES[role]}
          </small>
        ))}
        <div class="row">
          <Button kind="primary" disabled={roles.length === 0} onClick={invite}>
            Create a link
          </Button>
        </div>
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
        <PagedList
          load={(page) => api.get('/invitations', {}, page)}
          version={url}
          empty="Nobody has been invited yet."
        >
          {(invitation, reload) => (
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
                  onClick={() =>
                    api.post('/invitations/{invitation}/revoke', { invitation: invitation.id }).then(reload)
                  }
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
