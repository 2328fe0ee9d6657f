import { useProject } from '../../../api/context';
import { useGet } from '../../../api/query';
import { useAction, useNavigate } from '../../../ui/hooks';
import { Card, Empty, ErrorNote, Loaded } from '../../../ui/layout';
import { NewOutcomes } from '../sorting/new-outcomes';
import { SuggestedArms } from '../sorting/suggested-arms';
import type { Definition } from '../definition';
import { explainStale } from '../../../api/failure';
import { NoData } from './no-data';
import { ProposalRow } from './proposal-row';

/** With `isOptional`, a review without results to pool sees nothing. */
export function Proposals({ isOptional }: { isOptional?: boolean }) {
  const { api, link } = useProject();
  const navigate = useNavigate();
  const action = useAction();
  const survey = useGet('/analysis-proposals', {});

  async function create(definition: Definition) {
    const sorting = survey.value?.arms.some((arm) => arm.new) ? survey.value.sorting : undefined;
    const { id } = await api.post('/analyses', {}, { definition, sorting }, { refresh: false }).catch(explainStale);
    navigate(link('analyses', id));
  }

  return (
    <Loaded from={survey}>
      {({ proposals, sorting, arms, forms, outcomes: names }) =>
        forms.some(({ outcomes }) => outcomes.length > 0) ? (
          <>
            <SuggestedArms sorting={sorting} arms={arms} />
            <NewOutcomes outcomes={names} />
            <Card
              title="What the studies allow you to pool"
              actions={<a href={link('analyses', 'new')}>Define your own</a>}
            >
              <ErrorNote error={action.error} />
              {proposals.length === 0 && (
                <Empty>
                  There is nothing more to propose. Proposals compare an arm with its study’s control. For another
                  comparison, define your own.
                </Empty>
              )}
              <ul class="list">
                {proposals.map((proposal) => (
                  <ProposalRow
                    proposal={proposal}
                    sorting={sorting}
                    arms={arms}
                    action={action}
                    onCreate={() => create(proposal.definition)}
                  />
                ))}
              </ul>
            </Card>
          </>
        ) : (
          !isOptional && <NoData forms={forms} />
        )
      }
    </Loaded>
  );
}
