import { useGet } from '../../../api/query';
import { Loaded } from '../../../ui/layout';
import { NoData } from './no-data';
import { ProposalLists, type Statements } from './proposal-lists';

/** With `isOptional`, a review without results to pool sees nothing. */
export function Proposals({ statements, isOptional }: { statements: Statements; isOptional?: boolean }) {
  const survey = useGet('/analysis-proposals', {});
  return (
    <Loaded from={survey}>
      {(value) =>
        value.forms.some(({ outcomes }) => outcomes.length > 0) ? (
          <ProposalLists survey={value} statements={statements} />
        ) : (
          !isOptional && <NoData forms={value.forms} />
        )
      }
    </Loaded>
  );
}
