import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';

type Props = { member: string; name: string };

/** It stays a button after the reminder, so that it keeps the focus. */
export function RemindButton({ member, name }: Props) {
  const { api } = useProject();
  const [isSent, setSent] = useState(false);
  async function remind() {
    if (!isSent) await api.post('/reminders', {}, { investigatorId: member }, { label: `Remind ${name}` });
    setSent(true);
  }
  return (
    <Button kind="quiet" onClick={remind}>
      <span aria-live="polite">{isSent ? `${name} is reminded` : `Remind ${name}`}</span>
    </Button>
  );
}
