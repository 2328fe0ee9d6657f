import { useProject } from '../../api/context';
import { nameOf, useMembers } from '../../components/members/members';
import { RemindButton } from '../../components/members/remind-button';
import type { Step } from '../../rules/overview';
import { colleaguesAwaited } from '../../rules/reminders';

const MOST_BUTTONS = 4;

/** For an administrator, while work waits for others. */
export function Reminders({ steps }: { steps: Step[] }) {
  const { me, link } = useProject();
  const members = useMembers();
  const awaited = colleaguesAwaited(steps, members, me);
  if (awaited.length === 0) return null;
  return (
    <div class="row tight">
      <span class="muted">Work waits for your colleagues.</span>
      {awaited.length > MOST_BUTTONS ? (
        <a href={link('team')}>Remind one</a>
      ) : (
        awaited.map(({ investigatorId: id }) => <RemindButton key={id} member={id} name={nameOf(id, members)} />)
      )}
    </div>
  );
}
