// Members who share a name, and so may be one person with two accounts. Pure.
import type { Schemas } from '@evidenced/client';

type Member = Schemas['MemberView'];

/** As `evd_person_name_key`: without case, accents and spaces. */
const keyOf = ({ name = '' }: Member): string =>
  name
    .normalize('NFKD')
    .replace(/[\p{M}\p{Default_Ignorable_Code_Point}\s]/gu, '')
    .toLowerCase()
    .toUpperCase();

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
