// Priority screening: the inclusions found so far, and whether screening can stop.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { HiddenNote } from '../../components/blinding/hidden-note';
import { Card, Loaded, Note, Page, Totals } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { useGet } from '../../api/query';
import { ClosureCard } from './closure-card';
import { RecallCurve } from './recall-curve';
import { StoppingCard } from './stopping-card';

const STATES: Record<Schemas['RankingState'], string> = {
  off: 'This stage is screened in random order. Change the order on the stage’s page.',
  starting: 'The studies are being ranked. Reviewers get them in random order meanwhile.',
  similarity: 'Until one study is included and one excluded, the order follows the project’s name and criteria.',
  trained: 'The order is learned from the votes so far.',
  overBudget:
    'The server has too little memory to rank these studies, so they come in random order. These votes do not count towards stopping. Ask the person who runs the server to allow more.',
};

export function StoppingPage({ stage }: { stage: Schemas['StageView'] }) {
  const { api, link } = useProject();
  const [{ target }, setQuery] = useQueryState();
  const ids = { stage: stage.id };
  const read = useGet('/stages/{stage}/ranking', ids, target ? { recallTarget: target } : {}, {
    refetchInterval: 3000,
  });

  const follow = async ({ id }: Schemas['OperationView']) => void (await api.succeeded(id));
  const close = (baseVersion: number, request: { recallTarget: string; force: boolean }) =>
    api.post('/stages/{stage}/ranking/close', ids, { baseVersion, ...request }).then(follow);
  const reopen = (baseVersion: number) => api.post('/stages/{stage}/ranking/reopen', ids, { baseVersion }).then(follow);

  return (
    <Page title="When to stop screening" lead={<a href={link('stages', stage.id)}>{stage.name}</a>}>
      <Loaded from={read}>
        {(ranking) => (
          <>
            {ranking.closure && (
              <ClosureCard closure={ranking.closure} onReopen={() => reopen(ranking.settingsVersion)} />
            )}
            {ranking.hidden && (
              <HiddenNote
                what="The inclusions found and the stopping test"
                until="They would reveal colleagues’ votes, and appear when every study with a vote has all its votes."
                stage={stage.id}
              />
            )}
            {!ranking.closure && ranking.stopping && (
              <StoppingCard
                ranking={ranking}
                stopping={ranking.stopping}
                onTarget={(chosen) => setQuery({ target: chosen })}
                onClose={(request) => close(ranking.settingsVersion, request)}
              />
            )}
            <Card title="Inclusions found">
              {ranking.state === 'overBudget' ? (
                <Note tone="warn">{STATES.overBudget}</Note>
              ) : (
                <p>{STATES[ranking.state]}</p>
              )}
              {ranking.records > 0 && (
                <>
                  <Totals
                    values={{
                      Screened: ranking.labels,
                      'Included, or with a vote to include': ranking.hidden ? 'Hidden' : ranking.included,
                      'Awaiting a decision': ranking.undecided,
                      'Not screened': ranking.records - ranking.labels,
                    }}
                  />
                  {!ranking.hidden && <RecallCurve ranking={ranking} />}
                </>
              )}
            </Card>
            {ranking.methods && (
              <Card title="For the methods section">
                <p>
                  The <a href={link('exports')}>draft of your methods</a> describes the order and how screening ended.
                </p>
              </Card>
            )}
          </>
        )}
      </Loaded>
    </Page>
  );
}
