import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { HiddenNote } from '../../components/blinding/hidden-note';
import { useBlinding } from '../../components/blinding/use-blinding';
import { nameOf } from '../../components/members/members';
import { Table } from '../../ui/layout';

type Column = [label: string, count: (row: Schemas['ReviewerProgress']) => number];
type Props = { stage: Schemas['StageView']; progress: Schemas['StageProgress']; members: Schemas['MemberView'][] };

export const votesOf = ({ included, excluded, hiddenVotes = 0 }: Schemas['ReviewerProgress']): number =>
  included + excluded + hiddenVotes;

const VOTES: Column[] = [
  ['Screened', votesOf],
  ['Included', (row) => row.included],
  ['Excluded', (row) => row.excluded],
];
const HIDDEN: Column = ['Hidden from you', (row) => row.hiddenVotes ?? 0];
const FORMS: Column[] = [
  ['Completed', (row) => row.completed],
  ['Unfinished', (row) => row.incomplete],
  ['To update', (row) => row.needsUpdating],
];
const TAKEN_OVER: Column[] = [
  ['Additions taken over', (row) => row.takenOver ?? 0],
  ['Additions to take over', (row) => row.toTakeOver ?? 0],
];

/** How much each reviewer has done in a stage, and what of it is hidden. */
export function ReviewerProgress({ stage, progress: { reviewers, extraction }, members }: Props) {
  const { me } = useProject();
  const isBlinded = useBlinding().isBlinded({ stage: stage.id });
  const hidesVotes = reviewers.some(({ hiddenVotes }) => hiddenVotes);
  const hidesAnswers =
    isBlinded && Boolean(extraction?.inProgress) && reviewers.some(({ reviewerId }) => reviewerId !== me);
  const hidden = [hidesVotes && 'votes', hidesAnswers && 'answers'].filter(Boolean).join(' and ');
  const hasSuccessor = reviewers.some(({ takenOver, toTakeOver }) => takenOver || toTakeOver);
  const columns = [
    ...(stage.profileId ? VOTES : []),
    ...(hidesVotes ? [HIDDEN] : []),
    ...(stage.formId ? FORMS : []),
    ...(hasSuccessor ? TAKEN_OVER : []),
  ];
  if (reviewers.length === 0) return null;
  return (
    <>
      <details>
        <summary>Each reviewer’s work</summary>
        <Table
          columns={['Reviewer', ...columns.map(([label]) => label)]}
          rows={reviewers.map((row) => [nameOf(row.reviewerId, members), ...columns.map(([, count]) => count(row))])}
        />
      </details>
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
