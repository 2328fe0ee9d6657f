import { useProject } from '../../api/context';
import { HiddenNote } from '../../components/blinding/hidden-note';
import { useBlinding } from '../../components/blinding/use-blinding';
import { useMembers } from '../../components/members/members';
import type { Step } from '../../rules/overview';

/** For a lead who does not review, until she has asked to see her colleagues' work or the reviewing is over. */
export function AskNote({ steps }: { steps: Step[] }) {
  const hasColleagues = useMembers().length > 1;
  const { hasRole } = useProject();
  const isReviewing = steps.some(({ stageId, state }) => stageId && state !== 'done');
  return hasColleagues && isReviewing && !hasRole('reviewer') ? <UntilAsked /> : null;
}

function UntilAsked() {
  const { stages } = useProject();
  const { isBlinded } = useBlinding();
  if (!stages.some(({ id }) => isBlinded({ stage: id }))) return null;
  return <HiddenNote what="Votes and answers on open studies" until="If you will not review, ask once to see them." />;
}
