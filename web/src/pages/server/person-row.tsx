import type { Client, Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { Button } from '../../ui/controls';
import { count, dateTime } from '../../rules/format';
import { Badge } from '../../ui/layout';
import { MoreMenu } from '../../ui/more-menu';
import { SecretNote } from '../../components/account/secret-note';
import { trackedCall } from '../../api/commands';

export type Person = Schemas['PersonView'] & { isExternal?: boolean };
type Props = { client: Client; person: Person; isSelf: boolean };

/** Tells people of one name apart. */
export const handleOf = ({ id, signInName }: Person): string => signInName ?? `Account ${id.slice(0, 8)}`;

function activityOf({ sessions, usedAt, tokens, disabledAt, isExternal }: Person): string {
  if (disabledAt) return `No access since ${dateTime(disabledAt)}`;
  if (isExternal) return 'From an identity provider';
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
  async function setDisabled(disabled: boolean) {
    await trackedCall(`${disabled ? 'Disable' : 'Enable'} ${name}`, () =>
      client.server.setDisabled(person.id, disabled),
    );
    setLink(null);
  }
  const signsInHere = !person.isExternal && !person.disabledAt;
  return (
    <li class="stack">
      <div class="row">
        <div class="grow">
          <div class="row">
            <strong>{name}</strong>
            {person.disabledAt && <Badge tone="warn">Disabled</Badge>}
            {person.serverAdministrator && <Badge tone="info">Server administrator</Badge>}
            {person.canCreateProjects && <Badge tone="good">Can create projects</Badge>}
          </div>
          <small>
            {handleOf(person)} · {activityOf(person)}
          </small>
        </div>
        <MoreMenu of={name}>
          <Button onClick={() => navigator.clipboard.writeText(person.id)}>Copy the account’s id</Button>
          {signsInHere && !isSelf && (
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
          {signsInHere && (
            <Button
              onClick={() =>
                trackedCall(`Change what ${name} may do`, () =>
                  client.server.setCreator(person.id, !person.canCreateProjects),
                )
              }
            >
              {person.canCreateProjects ? 'Disallow new projects' : 'Allow new projects'}
            </Button>
          )}
          {person.disabledAt && (
            <Button confirm={`Let ${name} sign in again, with their former roles?`} onClick={() => setDisabled(false)}>
              Enable
            </Button>
          )}
          {!person.disabledAt && !isSelf && (
            <Button
              confirm={`Stop all access of ${name} to this server now? Their name and work remain.`}
              onClick={() => setDisabled(true)}
            >
              Disable
            </Button>
          )}
        </MoreMenu>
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
