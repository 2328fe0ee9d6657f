// Where the user's input is, in the same words for extraction and reconciliation.
import type { DraftState, DraftStatus } from '@evidenced/client';
import { isWorkAtRisk, KEEP_TAB_OPEN } from '../../api/storage';
import { Badge, type Tone } from '../../ui/layout';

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
  state: Pick<DraftState, 'status' | 'unsent'>;
  /** What to show when nothing was typed since the last Save. */
  idle?: string;
  /** The stage is completed, so a saved draft cannot be handed in. */
  isFrozen?: boolean;
};

export function SaveStatus({ state: { status, unsent }, idle, isFrozen }: Props) {
  if (unsent > 0 && isWorkAtRisk()) return <Badge tone="bad">Not saved yet. {KEEP_TAB_OPEN}</Badge>;
  if (status === 'idle') return <Badge tone={idle ? 'good' : undefined}>{idle ?? 'No changes'}</Badge>;
  if (status === 'saved' && isFrozen) return <Badge tone="warn">Kept for a change request</Badge>;
  const [text, tone] = STATUS[status];
  return <Badge tone={tone}>{text}</Badge>;
}
