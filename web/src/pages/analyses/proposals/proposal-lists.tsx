import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { explainStale } from '../../../api/failure';
import { useAction, useNavigate } from '../../../ui/hooks';
import { Card, Empty, ErrorNote } from '../../../ui/layout';
import { markSaved } from '../../../ui/unsaved';
import type { Definition } from '../definition';
import { NewOutcomes } from '../sorting/new-outcomes';
import type { Sorting } from '../sorting/sorting';
import { SuggestedArms } from '../sorting/suggested-arms';
import { offersOf } from './offers';
import { ProposalRow } from './proposal-row';
import { ProtocolCard } from './protocol-card';
import { ProtocolRow } from './protocol-row';

type Props = { survey: Schemas['AnalysisProposals']; stored: Sorting };

/** The protocol's analysis, then what else the studies allow. */
export function ProposalLists({ survey, stored }: Props) {
  const { api, link } = useProject();
  const navigate = useNavigate();
  const action = useAction();
  const [typed, setTyped] = useState<Sorting['interventions']>();
  const { sorting, arms, protocol } = survey;
  const { first, firstFolded, others, othersFolded } = offersOf(survey);
  const areSidesNew = stored.interventions.length === 0;
  const named = protocol?.sorting;
  const sides = named && areSidesNew && typed ? { ...named, interventions: typed } : named;
  const foldedCount = firstFolded.length + othersFolded.length;

  async function create(definition: Definition, sorting?: Sorting) {
    const { id } = await api.post('/analyses', {}, { definition, sorting }, { refresh: false }).catch(explainStale);
    markSaved(document.body);
    navigate(link('analyses', id));
  }

  const protocolRow = (proposal: Schemas['ProtocolProposal']) => (
    <ProtocolRow
      proposal={proposal}
      sorting={sides!}
      isFirst={proposal === first[0]}
      action={action}
      onCreate={() => create(proposal.definition, sides)}
    />
  );
  const otherRow = (proposal: Schemas['AnalysisProposal']) => (
    <ProposalRow
      proposal={proposal}
      sorting={sorting}
      arms={arms}
      isFirst={!first[0] && proposal === others[0]}
      action={action}
      onCreate={() => create(proposal.definition, arms.some((arm) => arm.new) ? sorting : undefined)}
    />
  );
  const suggestedArms = <SuggestedArms sorting={sorting} arms={arms} />;
  const showsOthers = !first[0] || others.length > 0;

  return (
    <>
      <ErrorNote error={action.error} />
      {first[0] && (
        <ProtocolCard
          sorting={sides!}
          groupsArms={stored.arms.length === 0}
          onRename={areSidesNew ? (next) => setTyped(next.interventions) : undefined}
        >
          {first.map(protocolRow)}
        </ProtocolCard>
      )}
      {showsOthers && suggestedArms}
      <NewOutcomes outcomes={survey.outcomes} />
      <Card
        title={first[0] ? 'Other analyses' : 'What the studies allow you to pool'}
        actions={<a href={link('analyses', 'new')}>Define your own</a>}
      >
        {others.length + foldedCount === 0 && (
          <Empty>
            There is nothing more to propose. Proposals compare an arm with its study’s control. For another comparison,
            define your own.
          </Empty>
        )}
        {others[0] && <ul class="list">{others.map(otherRow)}</ul>}
        {foldedCount > 0 && (
          <details>
            <summary>
              {first[0] ? 'Single interventions, times or studies' : 'Proposals of one study'} ({foldedCount})
            </summary>
            <div class="stack">
              {!showsOthers && suggestedArms}
              <ul class="list">
                {firstFolded.map(protocolRow)}
                {othersFolded.map(otherRow)}
              </ul>
            </div>
          </details>
        )}
      </Card>
    </>
  );
}
