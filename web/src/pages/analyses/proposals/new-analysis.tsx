import { useGet } from '../../../api/query';
import { Loaded } from '../../../ui/layout';
import { NewSynthesis } from '../syntheses/new-synthesis';
import { Proposals } from './proposals';

/** All that can be started. A scoping review is offered pooling only if it has results to pool. */
export function NewAnalysis() {
  const protocol = useGet('/protocol', {}, { statementsOnly: true });
  return (
    <Loaded from={protocol}>
      {({ statements }) =>
        statements.kind === 'scoping' ? (
          <>
            <NewSynthesis />
            <Proposals isOptional />
          </>
        ) : (
          <>
            <Proposals />
            <NewSynthesis />
          </>
        )
      }
    </Loaded>
  );
}
