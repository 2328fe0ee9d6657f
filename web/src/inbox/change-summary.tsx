// What a change request would do, in words.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../context';
import { FormTree } from '../extraction/tree';
import { useRead } from '../ui/query';
import { AnswerText } from '../extraction/answer-text';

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

export function ChangeSummary({ stage, change }: { stage: Schemas['StageView']; change: Change }) {
  const { api } = useProject();
  const kind = (Object.keys(ACTIONS) as (keyof Change)[]).find((name) => change[name]);
  const vote = change.decide ?? change.adjudicate ?? change.completeAndDecide?.decide;
  const saved = change.save ?? change.complete ?? change.completeAndDecide?.complete;
  const profile = useRead(
    ['profile', stage.profileId],
    () => api.get('/profiles/{profile}', { profile: stage.profileId! }),
    { enabled: Boolean(vote?.reason) },
  );
  const questions = useRead(
    ['questions of version', stage.formId, saved?.formVersion],
    () => api.questions(stage.formId!, saved!.formVersion),
    { enabled: Boolean(saved) },
  );
  const reason = profile.value?.definition?.exclusionReasons?.find(({ id }) => id === vote?.reason);
  const tree = saved && questions.value && new FormTree(questions.value, saved.answers);
  return (
    <div>
      <p>
        {kind && ACTIONS[kind]}
        {vote && ` to ${vote.decision}`}
        {reason && `: ${reason.label}`}
      </p>
      {tree && saved.answers.map((answer) => <AnswerText answer={answer} tree={tree} />)}
      {tree &&
        saved.withdrawn?.map((place) => (
          <p>
            {tree.label(place)}: <em>removed</em>
          </p>
        ))}
    </div>
  );
}
