// What a publication of criteria does to the votes that were cast.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useAll } from '../../../api/query';
import { count } from '../../../rules/format';
import { RadioList } from '../../../ui/controls';
import { Note } from '../../../ui/layout';
import type { Preview } from './criteria-publication';

type Policy = Schemas['PublicationPolicy'];
type Choice = { text: string; policy: Policy };

function recheckText({ recheck: { decision, reason }, studies }: Schemas['RecheckCount'], { view }: Preview): string {
  const label = view.definition?.exclusionReasons?.find(({ id }) => id === reason)?.label;
  const which = decision === 'include' ? 'inclusions' : reason ? `exclusions for “${label ?? reason}”` : 'exclusions';
  return `Only the ${which} are screened again: ${count(studies, 'study', 'studies')}.`;
}

function choicesOf(preview: Preview): Choice[] {
  return [
    { text: 'They still count.', policy: { completed: 'keepCounted' } },
    ...preview.rechecks
      .filter(({ recheck, studies }) => studies > 0 || !recheck.reason)
      .map((offer): Choice => ({
        text: recheckText(offer, preview),
        policy: { completed: 'keepCounted', recheck: offer.recheck },
      })),
    { text: 'They no longer count. The studies are screened again.', policy: { completed: 'needsUpdating' } },
  ];
}

export const votesPolicyOf = (data: FormData, preview: Preview): Policy =>
  choicesOf(preview)[Number(data.get(preview.view.id) ?? 0)]!.policy;

export function VotesPolicyField({ preview }: { preview: Preview }) {
  const [chosen, setChosen] = useState(0);
  const reviewers = useAll('/members', {}).value?.filter(({ roles }) => roles.includes('reviewer')).length;
  const lacksReviewers = reviewers !== undefined && reviewers < preview.votesNeeded;
  return (
    <RadioList
      legend="What happens to the votes that were cast?"
      name={preview.view.id}
      choices={choicesOf(preview).map(({ text }, at) => [String(at), text])}
      chosen={String(chosen)}
      onChange={(value) => setChosen(Number(value))}
    >
      <small>
        An included study that is screened again leaves the plots and the results, until it is included again. A study
        that still waits for a vote is screened again too, unless all votes still count.
      </small>
      {chosen > 0 && lacksReviewers && (
        <Note tone="warn">
          Each study needs {count(preview.votesNeeded, 'vote')}, and the team has {count(reviewers, 'reviewer')}. Add a
          reviewer under Team, or the studies stay undecided.
        </Note>
      )}
    </RadioList>
  );
}
