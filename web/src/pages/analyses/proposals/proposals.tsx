import { useProject } from '../../../api/context';
import { useRead } from '../../../api/query';
import { Loaded } from '../../../ui/layout';
import { NoData } from './no-data';
import { ProposalLists } from './proposal-lists';

/** With `isOptional`, a review without results to pool sees nothing. */
export function Proposals({ isOptional }: { isOptional?: boolean }) {
  const { api } = useProject();
  // Together, so that no button shows before it is known which arms a click would group.
  const read = useRead(['proposals'], () =>
    Promise.all([
      api.get('/analysis-proposals', {}),
      api.get('/analysis-proposals', {}, { withProtocol: false }),
      api.get('/analyses', {}),
    ]),
  );
  return (
    <Loaded from={read}>
      {([{ protocol }, apart, plan]) =>
        apart.forms.some(({ outcomes }) => outcomes.length > 0) ? (
          <ProposalLists survey={{ ...apart, protocol }} stored={plan.sorting} />
        ) : (
          !isOptional && <NoData forms={apart.forms} />
        )
      }
    </Loaded>
  );
}
