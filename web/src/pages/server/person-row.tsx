import type { Client, Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { Button } from '../../ui/controls';
import { count, dateTime } from '../../rules/format';
import { Badge } from '../../ui/layout';
import { SecretNote } from '../../components/account/secret-note';
import { trackedCall } from '../../api/commands';

type Props = { client: Client; person: Schemas['PersonView']; isSelf: boolean };

function activityOf({ sessions, usedAt, tokens }: Schemas['PersonView']): string {
  const day = usedAt && new Date(usedAt).toLocaleDateString('en', { dateStyle: 'medium' });
  const browsers = day ? `${count(sessions, 'browser')}, last used ${day}` : 'Signed out';
  return tokens > 0 ? `${browsers} · ${count(tokens, 'token')}` : browsers;
}

export function PersonRow({ client, person, isSelf }: Props) {
  const [link, setLink] = useState<Schemas['LinkReceipt'] | null>(null);
  const name = person.name ?? 'Unnamed person';
  async function recover() {
    setLink(
      await trackedCall<Schemas['LinkReceipt']>('Create a recovery link', () =>
        client.server.createRecoveryLink(person.id),
      ),
    );
  }
  async function signOut() {
    await trackedCall(`Sign ${name} out`, () => client.server.signOut(person.id));
    setLink(null);
  }
  return (
    <li class="stack">
      <div>
        <div class="row">
          <strong>{name}</strong>
          {person.serverAdministrator && <Badge tone="info">Server administrator</Badge>}
          {person.canCreateProjects && <Badge tone="good">Can create projects</Badge>}
        </div>
        <small>
          {activityOf(person)} · {person.id}
        </small>
      </div>
      <div class="row">
        {!isSelf && (
          <>
            <Button
              confirm={person.tokens > 0 ? `This revokes the personal tokens of ${name}. Continue?` : undefined}
              onClick={recover}
            >
              Recovery link
            </Button>
            <Button confirm={`Sign ${name} out everywhere, and revoke their links and tokens?`} onClick={signOut}>
              Sign out
            </Button>
          </>
        )}
        <Button
          onClick={() =>
            trackedCall(`Change what ${name} may do`, () =>
              client.server.setCreator(person.id, !person.canCreateProjects),
            )
          }
        >
          {person.canCreateProjects ? 'Disallow new projects' : 'Allow new projects'}
        </Button>
      </div>
      {link && (
        <SecretNote
          label={`Recovery link for ${name}`}
          secret={link.url}
          hint={`Give it only to them. It works once, until ${dateTime(link.expiresAt)}. They will see that you made it.`}
        />
      )}
    </li>
  );
}
