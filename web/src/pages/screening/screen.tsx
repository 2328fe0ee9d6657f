// Voting on one particular study, or changing that vote.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { ok } from '../../api/project-api';
import { useProject } from '../../api/context';
import { Desk } from './desk';
import { DeskPage } from './desk-page';
import { useHighlights } from '../../components/study/highlights';
import { whoSeesVotes } from '../../rules/blinding';
import { choiceOf, type Decision } from '../../rules/vote';
import { VoteBadge } from '../../components/votes/vote-badge';
import { Button } from '../../ui/controls';
import { useLoad, useNavigate } from '../../ui/hooks';
import { Loaded, Note } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { loadScreening } from '../../components/votes/screening';
import { useLiveProfile } from './live-profile';
import { lastVotes } from './last-vote';
import { holdClaim } from '../../components/study/claim';
import { outbox } from '../../api/commands';
import { castVote, unsentVotes } from '../../api/votes';

export function ScreenPage({ stage, study }: { stage: Schemas['StageView']; study: string }) {
  const { api, isStrict, link } = useProject(),
    navigate = useNavigate(),
    [{ from }] = useQueryState(),
    ids = { stage: stage.id, study };
  const [isSending, setIsSending] = useState(false);
  const unsent = () => unsentVotes(stage.id).filter(({ vote }) => vote?.study === study);
  const page = useLoad(async (signal) => {
    await outbox.settled(unsent());
    const screening = await loadScreening(api, stage, study);
    let skipNotes: string | undefined;
    const keepNotes = (claim: Schemas['ClaimView']) => (skipNotes = claim.skipNotes);
    const endClaim = screening.state.own ? null : await holdClaim(api, stage.id, study, signal, keepNotes);
    return { ...screening, endClaim, skipNotes, signal };
  });
  const latest = useLiveProfile(stage);
  const highlights = useHighlights();
  const refused = unsent().find(({ state }) => state === 'refused');

  function advance() {
    page.value?.endClaim?.();
    if (refused) outbox.dismiss(refused.id);
    navigate(link(from === 'votes' ? 'votes' : 'next', stage.id));
  }

  async function vote(body: Decision) {
    const { record, signal } = page.value!;
    const { id, sent } = castVote({ ...ids, project: api.project, title: record.title, kind: 'decision', body });
    setIsSending(true);
    const result = await sent.finally(() => setIsSending(false));
    // This page shows a refusal itself. Once it is left, the vote stays listed.
    if (!signal.aborted) outbox.dismiss(id);
    ok(result);
    lastVotes.set(stage.id, { study, choice: choiceOf(body) });
    advance();
  }

  function leaveNotRetrieved() {
    lastVotes.set(stage.id, { study, choice: 'notRetrieved' });
    advance();
  }

  async function withdraw(baseDecision: string) {
    await api.post('/stages/{stage}/studies/{study}/decision/withdraw', ids, { baseDecision });
    lastVotes.delete(stage.id);
    navigate(from === 'votes' ? link('votes', stage.id) : link('studies', study));
  }

  const skip = (notes?: string) => api.post('/stages/{stage}/studies/{study}/skip', ids, { notes }).then(advance);
  const status = whoSeesVotes(isStrict, latest.value?.definition?.agreement);
  return (
    <DeskPage
      stage={stage}
      study={page.value?.record}
      isIdle={Boolean(page.error)}
      highlights={highlights}
      onNotRetrieved={leaveNotRetrieved}
      status={status}
    >
      <Loaded from={page}>
        {({ record, profile, state: { own }, skipNotes }) => (
          <Desk
            study={record}
            status={status}
            profile={latest.value ?? profile}
            initial={(refused?.body as Decision | undefined) ?? own ?? { notes: skipNotes }}
            baseDecision={own?.id}
            onDecide={vote}
            highlights={highlights}
            onSkip={own ? undefined : skip}
          >
            {own && (
              <Note>
                <span class="grow">
                  You voted <VoteBadge vote={own} />. A new vote replaces it.
                  {record.forms.some(({ ready }) => ready) &&
                    ' This study is extracted. Unless it stays included, it leaves the plots.'}
                </span>
                <Button
                  disabled={isSending}
                  confirm="Withdraw your vote? The study will need another. If a colleague has voted, yours can still count in the agreement."
                  onClick={() => withdraw(own.id)}
                >
                  Withdraw my vote
                </Button>
              </Note>
            )}
          </Desk>
        )}
      </Loaded>
    </DeskPage>
  );
}
