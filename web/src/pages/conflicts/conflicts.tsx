// The screening conflicts, and the adjudication of one.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { Redirect } from 'wouter-preact';
import { useProject } from '../../api/context';
import { PlotWarning } from '../../components/plots/plot-warning';
import { MergedOutcomes } from './merged-outcomes';
import { HiddenNote } from '../../components/blinding/hidden-note';
import { QuoteList } from '../../components/quotes/quote-list';
import { DecisionPanel, loadScreening, type Decision } from '../../components/votes/decision';
import { StudyText } from '../../components/study/study';
import { reasonText } from '../../rules/vote';
import { VoteBadge } from '../../components/votes/vote-badge';
import { Field } from '../../ui/controls';
import { titleOf, words } from '../../rules/format';
import { useNavigate, useLoad } from '../../ui/hooks';
import { ScreeningFullText } from '../../components/viewer/screening-full-text';
import { Card, Loaded, Note, Page } from '../../ui/layout';
import { nextConflict } from './next-conflict';
import { PartnerNote } from '../../components/members/partner-note';
import { LastDecision } from './last-decision';
import { UndoButton } from './undo-button';
import { useVoters } from './use-voters';
import { VoteConflicts } from './vote-conflicts';

export function ConflictsPage() {
  const { stages, link } = useProject();
  // Until release 0.6.0, this address listed the comparisons too.
  if (!stages.some(({ profileId }) => profileId)) return <Redirect to={link('comparisons').slice(1)} replace />;
  return (
    <Page
      title="Conflicts"
      lead="You can decide the studies that you did not review, and your own where an administrator allows consensus."
    >
      <LastDecision />
      <PartnerNote />
      {stages.map(
        (stage) => stage.profileId && <VoteConflicts key={stage.id} stage={stage} profile={stage.profileId} />,
      )}
    </Page>
  );
}

function Vote({
  vote,
  label,
  profile,
}: {
  vote: Schemas['DecisionView'];
  label: string;
  profile: Schemas['ProfileView'];
}) {
  return (
    <Card title={label} actions={<VoteBadge vote={vote} />}>
      {vote.reason && <p>{reasonText(vote, profile)}</p>}
      {vote.notes && <p class="muted lines">{vote.notes}</p>}
      <QuoteList quotes={vote.quotes} />
    </Card>
  );
}

export function AdjudicatePage({ stage, study }: { stage: Schemas['StageView']; study: string }) {
  const { api, link } = useProject(),
    navigate = useNavigate(),
    page = useLoad(() => loadScreening(api, stage, study));
  const [overruleReason, setOverruleReason] = useState('');
  const { outcome, adjudication } = page.value?.state ?? {};
  const inForce = outcome?.adjudicationId ? adjudication : undefined;
  const isSettled = inForce && inForce.origin !== 'overrule';
  const overrules = outcome !== undefined && outcome.finalResult !== 'Conflict' && !isSettled;
  const voters = useVoters(page.value?.state);

  async function adjudicate(decision: Decision) {
    if (overrules && !overruleReason.trim()) throw new Error('Say why you overrule the result first.');
    const { decisionId } = await api.post(
      '/stages/{stage}/studies/{study}/adjudication',
      { stage: stage.id, study },
      { ...decision, inputs: outcome?.inputs ?? [], ...(overrules && { overruleReason }) },
      { label: `${words(decision.decision)} “${titleOf(page.value!.record)}”`, refresh: false },
    );
    if (overrules || isSettled) return navigate(link('studies', study));
    // The decision is stored, so a failure to find the next must not look like its own.
    const next = await nextConflict(api, page.value!.profile).catch(() => undefined);
    const last = new URLSearchParams({ stage: stage.id, study, decision: decisionId });
    navigate(`${next ? link('adjudicate', stage.id, next) : link('conflicts')}?${last}`);
  }

  if (page.value?.state.hidden)
    return (
      <Page title="Resolve a conflict" lead={stage.name}>
        <HiddenNote
          what="The votes on this study"
          until="It has no result yet."
          stage={stage.id}
          study={study}
          onAsked={page.reload}
        />
      </Page>
    );
  return (
    <Page title={overrules ? 'Overrule a result' : 'Resolve a conflict'} lead={stage.name}>
      {isSettled ? (
        <Note>
          <span class="grow">This conflict is resolved: the study is {outcome!.finalResult.toLowerCase()}.</span>
          <UndoButton stage={stage.id} study={study} decision={inForce.id} onUndone={page.reload} />
        </Note>
      ) : (
        <LastDecision />
      )}
      <Loaded from={page}>
        {({ record, profile }) => (
          <div class="columns reading">
            <div class="stack">
              <div class="columns">
                {voters.map(({ vote, label }) => (
                  <Vote vote={vote} label={label} profile={profile} />
                ))}
              </div>
              <MergedOutcomes study={study} profile={profile.id} />
              <StudyText study={record} />
              <ScreeningFullText study={record} profile={profile.id} />
            </div>
            <div class="stack">
              {adjudication?.overruleReason && <Note>Overruled earlier: {adjudication.overruleReason}</Note>}
              {overrules && (
                <Card title={`The result is ${outcome.finalResult}`}>
                  <div data-guarded>
                    <Field label="Why do you overrule it?" hint="This is recorded. The votes are kept.">
                      <textarea rows={2} onInput={(event) => setOverruleReason(event.currentTarget.value)} />
                    </Field>
                  </div>
                  <PlotWarning of={{ study }}>Excluding it changes their results.</PlotWarning>
                </Card>
              )}
              <DecisionPanel study={study} profile={profile} earlier={inForce} onDecide={adjudicate} />
            </div>
          </div>
        )}
      </Loaded>
    </Page>
  );
}
