// The reconciler's queues, and the adjudication of a screening conflict.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Assignment } from './assignment';
import { MergedOutcomes } from './merged-outcomes';
import { HiddenNote } from '../../components/blinding/hidden-note';
import { QuoteList } from '../../components/quotes/quote-list';
import { DecisionPanel, loadScreening, type Decision } from '../../components/votes/decision';
import { StudyText } from '../../components/study/study';
import { reasonText } from '../../rules/vote';
import { VoteBadge } from '../../components/votes/vote-badge';
import { Button, Field } from '../../ui/controls';
import { count, titleOf, words } from '../../rules/format';
import { useNavigate, useLoad } from '../../ui/hooks';
import { useGet } from '../../api/query';
import { ScreeningFullText } from '../../components/viewer/screening-full-text';
import { Badge, Card, Loaded, Note, Page, PagedList } from '../../ui/layout';
import { releaseUntouched } from './release-untouched';
import { FormConsensus } from './form-consensus';
import { nextConflict } from './next-conflict';
import { PartnerNote } from '../../components/members/partner-note';
import { LastDecision } from './last-decision';
import { UndoButton } from './undo-button';
import { useVoters } from './use-voters';
import { VoteConflicts } from './vote-conflicts';

function Tasks({ stage, form }: { stage: Schemas['StageView']; form: string }) {
  const { api, link, hasRole } = useProject();
  const [approval, setApproval] = useState<Schemas['ApprovalCounts']>();
  const solo = useGet('/forms/{form}', { form }).value?.capacity.target === 1;
  async function approve() {
    await releaseUntouched(api, form);
    const { id } = await api.post('/forms/{form}/tasks/approve', { form }, {});
    setApproval((await api.succeeded(id)).result?.approval);
  }
  return (
    <Card
      title={stage.name}
      actions={
        hasRole('admin') && (
          <Button
            confirm={
              solo
                ? 'Make every completed form its study’s final answers? A study that you finalised before is skipped: choose Compare for it.'
                : 'Finalise the answers of every study whose reviewers agree completely, unless it was compared before?'
            }
            onClick={approve}
          >
            {solo ? 'Approve all' : 'Accept all that agree'}
          </Button>
        )
      }
    >
      {hasRole('admin') && !solo && <FormConsensus form={form} />}
      {approval && (
        <Note tone="good">
          Accepted {count(approval.approved, 'study', 'studies')}; {approval.differing} with differences,{' '}
          {approval.skipped} skipped.
          {approval.skipped > 0 &&
            ' A study is skipped if it was compared before, is reserved or queried, or is in a completed stage.'}
        </Note>
      )}
      <PagedList
        load={(page) => api.get('/forms/{form}/tasks', { form }, page)}
        empty="No extractions are waiting to be compared."
      >
        {(task) => (
          <>
            <span class="grow">{titleOf(task)}</span>
            {task.reviewRequested && <Badge tone="warn">Review requested</Badge>}
            <Assignment task={task} />
            <a class="button" href={link('reconcile', stage.id, task.studyId)}>
              Compare
            </a>
          </>
        )}
      </PagedList>
    </Card>
  );
}

export function ConflictsPage() {
  const { stages } = useProject();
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
      {stages.map((stage) => stage.formId && <Tasks key={stage.id} stage={stage} form={stage.formId} />)}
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
          <span class="grow">This conflict is settled: the study is {outcome!.finalResult.toLowerCase()}.</span>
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
                  <Field label="Why do you overrule it?" hint="This is recorded. The votes are kept.">
                    <textarea rows={2} onInput={(event) => setOverruleReason(event.currentTarget.value)} />
                  </Field>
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
