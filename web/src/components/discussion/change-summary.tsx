// What a change request would do, in words.
import type { Schemas } from '@evidenced/client';
import { useGet } from '../../api/query';
import { ChangedAnswers } from './changed-answers';

type Change = Schemas['RequestedChange'];

const ACTIONS: Record<keyof Change, string> = {
  save: 'Save these answers',
  complete: 'Complete the form with these answers',
  completeAndDecide: 'Complete the form and vote',
  fix: 'Update outdated answers',
  upgrade: 'Move the form to its newest version',
  withdraw: 'Withdraw the form',
  duplicateUnit: 'Copy a group of answers',
  decide: 'Vote',
  adjudicate: 'Set the result',
  withdrawVote: 'Withdraw the vote',
  settings: 'Change the stage’s settings',
};

/** `session` is the requester's. */
type Props = { stage: Schemas['StageView']; session?: string; change: Change };

export function ChangeSummary({ stage, session, change }: Props) {
  const kind = (Object.keys(ACTIONS) as (keyof Change)[]).find((name) => change[name]);
  const vote = change.decide ?? change.adjudicate ?? change.completeAndDecide?.decide;
  const saved = change.save ?? change.complete ?? change.completeAndDecide?.complete;
  const profile = useGet('/profiles/{profile}', { profile: stage.profileId! }, undefined, {
    enabled: Boolean(vote?.reason),
  });
  const reason = profile.value?.definition?.exclusionReasons?.find(({ id }) => id === vote?.reason);
  return (
    <div>
      <p>
        {kind && ACTIONS[kind]}
        {vote && ` to ${vote.decision}`}
        {reason && `: ${reason.label}`}
      </p>
      {saved && <ChangedAnswers form={stage.formId!} session={session} change={saved} />}
    </div>
  );
}
