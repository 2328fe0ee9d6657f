import { useProject } from '../../../api/context';
import { useRead } from '../../../api/query';
import { Loaded } from '../../../ui/layout';
import { NoData } from './no-data';
import { ProposalLists, type Statements } from './proposal-lists';

/** With `isOptional`, a review without results to pool sees nothing. */
export function Proposals({ statements, isOptional }: { statements: Statements; isOptional?: boolean }) {
  const { api } = useProject();
  // Together, so that no button shows before it is known which arms a click would group.
  const read = useRead(['proposals'], () =>
    Promise.all([api.get('/analysis-proposals', {}, { withProtocol: true }), api.get('/analyses', {})]),
  );
  return (
    <Loaded from={read}>
      {([value, plan]) =>
        value.forms.some(({ outcomes }) => outcomes.length > 0) ? (
          <ProposalLists survey={value} stored={plan.sorting} statements={statements} />
        ) : (
          !isOptional && <NoData forms={value.forms} />
        )
      }
    </Loaded>
  );
}
