import type { Schemas } from '@evidenced/client';
import { nameOf } from '../../components/members/members';
import { Choice } from '../../ui/controls';

export const NEWCOMER = 'newcomer';

type Props = { members: Schemas['MemberView'][]; invitee?: string; onChange: (invitee: string) => void };

/** Nothing is chosen at first: a member who returns as a newcomer could review each study twice. */
export function InviteePicker({ members, invitee, onChange }: Props) {
  const choices = members
    .filter(({ unlinked }) => unlinked)
    .map(({ investigatorId: id }) => ({ id, label: `${nameOf(id, members)}, to continue their work` }));
  return (
    <fieldset class="stack tight">
      <legend>Who is the link for?</legend>
      {[...choices, { id: NEWCOMER, label: 'Somebody who has never worked on this review' }].map(({ id, label }) => (
        <Choice key={id} type="radio" name="invitee" checked={invitee === id} onChange={() => onChange(id)}>
          {label}
        </Choice>
      ))}
    </fieldset>
  );
}
