import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { isBlinded } from '../../api/project-api';
import { useProject } from '../../api/context';
import { HiddenNote } from '../blinding/hidden-note';
import { Button, Field } from '../../ui/controls';
import { useAction } from '../../ui/hooks';
import { Badge, ErrorNote } from '../../ui/layout';
import { useGet } from '../../api/query';
import { ChangeSummary } from './change-summary';
import { nameOf, useMembers } from '../members/members';
import { EntryFrame } from './entry-frame';

const TONES = { open: 'warn', approved: 'good', rejected: undefined } as const;
const STATES = { open: 'Open', approved: 'Accepted', rejected: 'Rejected' };

type Props = { stage: Schemas['StageView']; request: Schemas['ChangeRequestView'] };

export function ChangeRequestItem({ stage, request }: Props) {
  const { api, me, hasRole, archived } = useProject();
  const ids = { change: request.id };
  const details = useGet('/change-requests/{change}', ids);
  const members = useMembers();
  const action = useAction();
  const [comment, setComment] = useState('');
  const change = details.value?.change;
  const changesVote = Boolean(change?.decide ?? change?.withdrawVote ?? change?.completeAndDecide);
  const isHidden = isBlinded(details.error);
  const mayDecide = request.state === 'open' && hasRole('admin') && !archived;
  const decide = (verdict: 'approve' | 'reject') =>
    api.post(`/change-requests/{change}/${verdict}`, ids, { comment: comment.trim() || undefined });
  const decider = request.decidedBy === me ? ' by you' : '';
  return (
    <EntryFrame
      name={nameOf(request.requestedBy, members)}
      isOwn={request.requestedBy === me}
      at={request.requestedAt}
      action="asked for a change"
    >
      {change && <ChangeSummary stage={stage} session={details.value?.sessionId} change={change} />}
      {isHidden && <HiddenNote what="The requested changes" stage={stage.id} study={request.studyId ?? undefined} />}
      <p class="lines" dir="auto">
        “{request.reason}”
      </p>
      {request.comment && <p class="muted lines">Reply: {request.comment}</p>}
      {mayDecide && changesVote && (
        <small>If the votes then differ, or one is missing, the study is undecided until you reopen the stage.</small>
      )}
      {mayDecide ? (
        <div class="row inline tight">
          <Field label="Your reply (optional)">
            <input value={comment} onInput={(event) => setComment(event.currentTarget.value)} />
          </Field>
          <Button action={action} kind="primary" disabled={!details.value} onClick={() => decide('approve')}>
            Accept
          </Button>
          <Button action={action} onClick={() => decide('reject')}>
            Reject
          </Button>
        </div>
      ) : (
        <div class="row">
          <Badge tone={TONES[request.state]}>{STATES[request.state] + decider}</Badge>
        </div>
      )}
      <ErrorNote error={action.error ?? (!isHidden && details.error)} />
    </EntryFrame>
  );
}
