// Members who share a name, and so may be one person with two accounts. Pure.
import type { Schemas } from '@evidenced/client';

type Member = Schemas['MemberView'];

const keyOf = ({ name = '' }: Member): string => name.normalize('NFC').trim().replace(/\s+/g, ' ').toLowerCase();

export const hasNamesake = (member: Member, members: Member[]): boolean =>
  keyOf(member) !== '' &&
  members.some((other) => other.investigatorId !== member.investigatorId && keyOf(other) === keyOf(member));

/** Each name that several current members have, once. */
export function sharedNames(members: Member[]): string[] {
  const seen = new Set<string>(),
    shared = new Map<string, string>();
  for (const member of members) {
    if (!member.name || member.roles.length === 0) continue;
    if (seen.has(keyOf(member))) shared.set(keyOf(member), member.name);
    seen.add(keyOf(member));
  }
  return [...shared.values()];
}
