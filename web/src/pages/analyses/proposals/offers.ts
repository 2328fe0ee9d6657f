// Which proposals are shown first. Pure.
import type { Schemas } from '@evidenced/client';
import { sameName } from '../../../rules/analysis';

type Survey = Pick<Schemas['AnalysisProposals'], 'proposals' | 'protocol'>;

/**
 * Proposals of one study are folded away, unless there are no others. So are the narrower proposals of an outcome
 * whose protocol's analysis is shown.
 */
export function offersOf({ proposals, protocol }: Survey) {
  const planned = protocol?.proposals ?? [];
  const poolsAny = [...planned, ...proposals].some(({ studyCount }) => studyCount > 1);
  const isShown = ({ studyCount }: { studyCount: number }) => studyCount > 1 || !poolsAny;
  const first = planned.filter(isShown);
  const isCovered = ({ definition: { formId, outcomes } }: Schemas['AnalysisProposal']) =>
    first.some(({ definition }) => definition.formId === formId && sameName(definition.outcomes[0], outcomes[0]));
  const others = proposals.filter((each) => isShown(each) && !isCovered(each));
  return {
    first,
    // Only below the protocol's card, which lists all the arms that a click would group.
    firstFolded: first[0] ? planned.filter((each) => !isShown(each)) : [],
    others,
    othersFolded: proposals.filter((each) => !others.includes(each)),
  };
}
