// Where the user's input is, in the same words for extraction and reconciliation.
import type { DraftState, DraftStatus } from '@evidenced/client';
import { Badge, type Tone } from '../ui/layout';

const STATUS: Record<Exclude<DraftStatus, 'idle'>, [string, Tone]> = {
  dirty: ['Saving…', 'info'],
  saving: ['Saving…', 'info'],
  saved: ['Draft saved', 'good'],
  checking: ['Reconnecting. You can keep typing', 'warn'],
  offline: ['Offline. You can keep typing', 'warn'],
  readOnly: ['Read only', 'warn'],
  stale: ['Changed elsewhere', 'warn'],
  refused: ['Not saved', 'bad'],
  closed: ['Closed', 'info'],
};

type Props = {
  state: Pick<DraftState, 'status' | 'isKeptHere'>;
  /** What to show when nothing was typed since the last Save. */
  idle?: string;
};

export function SaveStatus({ state: { status, isKeptHere }, idle }: Props) {
  if (!isKeptHere)
    return <Badge tone="bad">This browser’s storage is full. Keep this tab open until the draft is saved.</Badge>;
  if (status === 'idle') return <Badge tone={idle ? 'good' : undefined}>{idle ?? 'No changes'}</Badge>;
  const [text, tone] = STATUS[status];
  return <Badge tone={tone}>{text}</Badge>;
}
