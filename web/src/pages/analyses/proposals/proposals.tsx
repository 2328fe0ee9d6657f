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
    Promise.all([api.get('/analysis-proposals', {}, { protocolApart: true }), api.get('/analyses', {})]),
  );
  return (
    <Loaded from={read}>
      {([survey, plan]) =>
        survey.forms.some(({ outcomes }) => outcomes.length > 0) ? (
          <ProposalLists survey={survey} stored={plan.sorting} />
        ) : (
          !isOptional && <NoData forms={survey.forms} />
        )
      }
    </Loaded>
  );
}
