import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { ROLES } from '../../rules/roles';
import { Field, Form } from '../../ui/controls';
import { handleOf, type Person } from './person-row';

type Member = Schemas['DumpedMember'];
type Props = {
  preview: Schemas['DumpPreview'];
  people: Person[];
  /** Each link is `MEMBER=ACCOUNT` or `MEMBER=none`. */
  onLoad: (links: string[]) => Promise<void>;
};

const MOST_LINKS = 60;

/**
 * A member without a link is open to an account that comes later with their old id. So those who have nobody are
 * unlinked too, as far as the request has room.
 */
function linksOf(members: Member[], accounts: Map<string, string>): string[] {
  const changed = members.filter(({ id, accountId = '', sharedId }) => sharedId || accounts.get(id) !== accountId);
  const vacant = members.filter((member) => !accounts.get(member.id) && !changed.includes(member));
  const linked = [...changed, ...vacant.slice(0, Math.max(0, MOST_LINKS - changed.length))];
  return linked.map(({ id }) => `${id}=${accounts.get(id) || 'none'}`);
}

/** Namesakes get their ids, because the chosen account sees that member's votes. */
function labelOf({ id, name }: Member, members: Member[]): string {
  const handle = `Member ${id.slice(0, 8)}`;
  if (name === undefined) return handle;
  return members.some((other) => other.id !== id && other.name === name) ? `${name} (${handle})` : name;
}

/** Asks who signs in as each member of a project that is about to be loaded. */
export function LoadForm({ preview: { name, members }, people, onLoad }: Props) {
  const [accounts, setAccounts] = useState(new Map(members.map(({ id, accountId = '' }) => [id, accountId])));
  async function submit() {
    if (!members.some(({ id, roles }) => roles.includes('admin') && accounts.get(id)))
      throw new Error('Choose an account for one of the project’s administrators, or nobody could open it.');
    const named = [...accounts.values()].filter(Boolean);
    if (new Set(named).size < named.length)
      throw new Error('One account cannot be two members, because its votes would count twice.');
    await onLoad(linksOf(members, accounts));
  }
  return (
    <Form submit="Load the project" onSubmit={submit}>
      <p>
        Who continues each member’s work in “{name}”? That account gets their roles, and sees their votes and drafts.
      </p>
      {members.map(({ id, roles, accountId }, at) => (
        <Field key={id} label={labelOf(members[at]!, members)} hint={roles.map((role) => ROLES[role]).join(', ')}>
          <select
            value={accounts.get(id)}
            onChange={(event) => setAccounts(new Map(accounts).set(id, event.currentTarget.value))}
          >
            <option value="">Nobody yet: invite them later</option>
            {people
              .filter((person) => !person.disabledAt || person.id === accountId)
              .map((person) => (
                <option key={person.id} value={person.id}>
                  {person.name ?? 'Unnamed person'} ({handleOf(person)})
                </option>
              ))}
          </select>
        </Field>
      ))}
    </Form>
  );
}
