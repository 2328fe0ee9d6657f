import type { Schemas } from '@evidenced/client';
import { HiddenNote } from '../../components/blinding/hidden-note';
import { useBlinding } from '../../components/blinding/use-blinding';
import { nameOf } from '../../components/members/members';
import { Table } from '../../ui/layout';

type Column = [label: string, member: Exclude<keyof Schemas['ReviewerProgress'], 'reviewerId'>];
type Props = { stage: Schemas['StageView']; progress: Schemas['StageProgress']; members: Schemas['MemberView'][] };

const VOTES: Column[] = [
  ['Screened', 'screened'],
  ['Included', 'included'],
  ['Excluded', 'excluded'],
];
const HIDDEN: Column = ['Hidden from you', 'hiddenVotes'];
const FORMS: Column[] = [
  ['Completed', 'completed'],
  ['Unfinished', 'incomplete'],
  ['To update', 'needsUpdating'],
];

/** How much each reviewer has done in a stage, and what of it is hidden. */
export function ReviewerProgress({ stage, progress: { reviewers, extraction }, members }: Props) {
  const isBlinded = useBlinding().isBlinded({ stage: stage.id });
  const hidesVotes = reviewers.some(({ hiddenVotes }) => hiddenVotes);
  const hidesAnswers = isBlinded && Boolean(extraction?.inProgress);
  const hidden = [hidesVotes && 'votes', hidesAnswers && 'answers'].filter(Boolean).join(' and ');
  const columns = [...(stage.profileId ? VOTES : []), ...(hidesVotes ? [HIDDEN] : []), ...(stage.formId ? FORMS : [])];
  if (reviewers.length === 0) return null;
  return (
    <>
      <Table
        columns={['Reviewer', ...columns.map(([label]) => label)]}
        rows={reviewers.map((row) => [
          nameOf(row.reviewerId, members),
          ...columns.map(([, member]) => row[member] ?? 0),
        ])}
      />
      {hidden && (
        <HiddenNote
          what={`Your colleagues’ ${hidden} on studies in progress`}
          until="They appear when a study has all its reviews."
          stage={stage.id}
        />
      )}
    </>
  );
}
