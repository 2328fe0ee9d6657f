// Which proposals are shown first, and what the protocol's comparison is called. Pure.
import type { Schemas } from '@evidenced/client';
import { sameName } from '../../../rules/analysis';
import { armsOf, type Sorting } from '../sorting/sorting';

type Survey = Pick<Schemas['AnalysisProposals'], 'proposals' | 'protocol'>;

/** A longer statement of the protocol is a description, which does not fit in a plot. */
const LONGEST_NAME = 40;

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

/** A new group of several arms takes the protocol's word for its side, if that is short. */
export function withProtocolNames(
  sorting: Sorting,
  { intervention, comparator }: { intervention?: string; comparator?: string },
): Sorting {
  const stated = [intervention, comparator].map((text = '') => text.trim().replace(/\.$/, ''));
  const interventions = sorting.interventions.map((each, at) => {
    const name = stated[at];
    const fits = name && name.length <= LONGEST_NAME && armsOf(sorting, each.id).length > 1;
    return fits ? { ...each, name } : each;
  });
  return sameName(interventions[0]?.name, interventions[1]?.name) ? sorting : { ...sorting, interventions };
}
