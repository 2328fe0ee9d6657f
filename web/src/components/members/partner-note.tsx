import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { Note } from '../../ui/layout';
import { nameOf, useMembers } from './members';
import { useIsPair } from './use-is-pair';

/** Lets an administrator give the Reconciler role to whichever of a pair lacks it. */
export function PartnerNote() {
  const { api, archived } = useProject();
  const members = useMembers();
  const reviewers = members.filter(({ roles }) => roles.includes('reviewer'));
  const partner = reviewers.find(({ roles }) => !roles.includes('admin') && !roles.includes('reconciler'));
  const isPair = useIsPair(reviewers.length === 2 && !!partner && !archived).value;
  if (!isPair || !partner) return null;
  const name = nameOf(partner.investigatorId, members);
  const grant = ({ investigatorId, roles, version }: Schemas['MemberView']) =>
    api.post(
      '/members',
      {},
      { investigatorId, roles: [...roles, 'reconciler'], base: { version } },
      { label: `Change the roles of ${name}` },
    );
  return (
    <Note>
      <span class="grow">
        {name} cannot see or settle conflicts yet. The Reconciler role allows that, and opens the results and exports.
      </span>
      <Button onClick={() => grant(partner)}>Add the role</Button>
    </Note>
  );
}
