import type { Schemas } from '@evidenced/client';
import { useProject } from '../context';
import { Button } from '../ui/controls';
import { useLoad, useNavigate } from '../ui/hooks';
import { Loaded, Page } from '../ui/layout';
import { DecisionPanel, loadScreening, type Decision } from './decision';
import { LastVote, lastVotes } from './last-vote';
import { holdClaim } from './next';
import { StudyText } from './study';

export function ScreenPage({ stage, study }: { stage: Schemas['StageView']; study: string }) {
  const { api, link } = useProject(),
    navigate = useNavigate(),
    ids = { stage: stage.id, study };
  const page = useLoad(async (signal) => {
    const screening = await loadScreening(api, stage, study);
    return { ...screening, endClaim: screening.state.own ? null : await holdClaim(api, stage.id, study, signal) };
  });

  function advance() {
    page.value?.endClaim?.();
    navigate(link('next', stage.id));
  }

  async function vote(body: Decision) {
    await api.post('/stages/{stage}/studies/{study}/decision', ids, body);
    lastVotes.set(stage.id, { study, decision: body.decision });
    advance();
  }

  async function withdraw(baseDecision: string) {
    await api.post('/stages/{stage}/studies/{study}/decision/withdraw', ids, { baseDecision });
    lastVotes.delete(stage.id);
    navigate(link('studies', study));
  }

  const skip = () => api.post('/stages/{stage}/studies/{study}/skip', ids).then(advance);
  return (
    <Page
      title={stage.name}
      lead={
        lastVotes.has(stage.id) && !page.value?.state.own ? (
          <LastVote stage={stage.id} />
        ) : (
          'Other reviewers do not see your vote.'
        )
      }
    >
      <Loaded from={page}>
        {({ record, profile, state }) => (
          <div class="columns reading">
            <StudyText study={record} />
            <div class="stack">
              <DecisionPanel
                profile={profile}
                earlier={state.own}
                onDecide={vote}
                onSkip={state.own ? undefined : skip}
              />
              {state.own && (
                <div>
                  <Button
                    confirm="Withdraw your vote? The study will need another."
                    onClick={() => withdraw(state.own!.id)}
                  >
                    Withdraw my vote
                  </Button>
                </div>
              )}
            </div>
          </div>
        )}
      </Loaded>
    </Page>
  );
}
