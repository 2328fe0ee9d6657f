// One study with its votes, to resolve a conflict, change that decision, or overrule a result.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { HiddenNote } from '../../components/blinding/hidden-note';
import { PartnerNote } from '../../components/members/partner-note';
import { PlotWarning } from '../../components/plots/plot-warning';
import { useHighlights } from '../../components/study/highlights';
import { loadScreening } from '../../components/votes/screening';
import { titleOf, words } from '../../rules/format';
import { sharedReason, type Decision } from '../../rules/vote';
import { Field } from '../../ui/controls';
import { useLoad, useNavigate } from '../../ui/hooks';
import { Loaded, Note } from '../../ui/layout';
import { mayResolve, type Conflict } from './conflict-list';
import { ConflictVotes } from './conflict-votes';
import { Desk } from './desk';
import { DeskFrame } from './desk-frame';
import { useLiveProfile } from './live-profile';
import { MergedOutcomes } from './merged-outcomes';
import { NextWorkLink } from './next-work-link';
import { useVoters, type Voter } from './use-voters';
import { DECLINED } from '../../components/votes/ballot';
import { askToDiscard } from '../../ui/dialog';
import { hasUnsavedInput } from '../../ui/unsaved';

/** The next conflict has its own discussion, so an unsent message would be lost. */
async function mayLeaveDiscussion(): Promise<boolean> {
  const composers = [...document.querySelectorAll('.composer')];
  return !composers.some((composer) => hasUnsavedInput(composer)) || askToDiscard();
}

type Undone = { study: string; decision: string };
type Props = {
  stage: Schemas['StageView'];
  study: string;
  /** What Undo reopens, unless this study is resolved itself. */
  last?: Undone;
  /** The stage has no other conflict for the user. */
  isLastOpen: boolean;
  onResolved: (conflict: Conflict) => Promise<void>;
  onSkip?: () => void;
  onUndo: (target: Undone) => Promise<void>;
};

function effectOf(voters: Voter[], hasVoted: boolean): string {
  if (!hasVoted) return 'You decide as a third person, so the reviewers are not named.';
  const partners = voters.slice(1).map(({ label }) => label);
  const who = partners.length > 0 ? ` with ${new Intl.ListFormat('en').format(partners)}, who can reopen it` : '';
  return `Your choice counts as your consensus${who}.`;
}

export function ConflictDesk({ stage, study, last, isLastOpen, onResolved, onSkip, onUndo }: Props) {
  const { api, link } = useProject();
  const navigate = useNavigate();
  const page = useLoad(() => loadScreening(api, stage, study));
  const latest = useLiveProfile(stage);
  const highlights = useHighlights();
  const [overruleReason, setOverruleReason] = useState('');
  const { outcome, adjudication, hidden, own = null, votes = [] } = page.value?.state ?? {};
  const profile = latest.value ?? page.value?.profile;
  const voters = useVoters(page.value?.state);
  const inForce = outcome?.adjudicationId ? adjudication : undefined;
  const isResolved = inForce && inForce.origin !== 'overrule';
  const overrules = outcome !== undefined && outcome.finalResult !== 'Conflict' && !isResolved;
  const isForOthers = outcome?.finalResult === 'Conflict' && !mayResolve({ own }, profile);
  const undone = isResolved ? { study, decision: inForce.id } : last;
  const title = overrules ? 'Overrule a result' : 'Resolve a conflict';
  const status = overrules || isForOthers ? '' : effectOf(voters, Boolean(own));

  async function decide(decision: Decision) {
    if (overrules && !overruleReason.trim()) throw new Error('Say why you overrule the result first.');
    if (!(await mayLeaveDiscussion())) return DECLINED;
    const { record } = page.value!;
    const { decisionId } = await api.post(
      '/stages/{stage}/studies/{study}/adjudication',
      { stage: stage.id, study },
      { ...decision, inputs: outcome?.inputs ?? [], ...(overrules && { overruleReason }) },
      { label: `${words(decision.decision)} “${titleOf(record)}”`, refresh: false },
    );
    // Whoever changes an earlier result came from the study's page.
    if (overrules || (isResolved && !last)) return navigate(link('studies', study));
    return onResolved({ studyId: study, title: record.title, own, resolved: { ...decision, id: decisionId } });
  }

  if (hidden)
    return (
      <DeskFrame stage={stage} title={title} status={stage.name} isIdle>
        <HiddenNote
          what="The votes on this study"
          until="It has no result yet."
          stage={stage.id}
          study={study}
          onAsked={page.reload}
        />
      </DeskFrame>
    );
  return (
    <DeskFrame
      stage={stage}
      title={title}
      study={page.value?.record}
      isIdle={Boolean(page.error)}
      highlights={highlights}
      status={status}
    >
      <Loaded from={page}>
        {({ record }) => (
          <Desk
            study={record}
            subject={`adjudication ${study}`}
            profile={profile!}
            highlights={highlights}
            status={status}
            initial={inForce}
            suggested={sharedReason(votes)}
            voterOfReason={(id) => voters.find(({ vote }) => vote.reason === id)?.label}
            baseDecision={inForce?.id}
            offersMaybe={false}
            onDecide={isForOthers ? undefined : decide}
            onSkip={onSkip && (async () => ((await mayLeaveDiscussion()) ? onSkip() : DECLINED))}
            onUndo={undone && (async () => (await mayLeaveDiscussion()) && onUndo(undone))}
            votes={<ConflictVotes voters={voters} profile={profile!} />}
          >
            {!overrules && <PartnerNote />}
            {isResolved && (
              <Note tone="good">
                <span class="grow">
                  This conflict is resolved: the study is {outcome!.finalResult.toLowerCase()}.{' '}
                  {last && isLastOpen ? 'No other conflict waits for you here.' : 'A new decision replaces that.'}
                </span>
                {last && isLastOpen && <NextWorkLink stageId={stage.id} finished={['conflicts']} />}
              </Note>
            )}
            {isForOthers && (
              <Note>
                <span class="grow">You voted on this study, so a third person decides it.</span>
                <a href={link('screen', stage.id, study)}>Revisit my vote</a>
              </Note>
            )}
            {adjudication?.overruleReason && <Note>Overruled earlier: {adjudication.overruleReason}</Note>}
            {overrules && (
              <div class="stack tight">
                <h2>The result is {outcome.finalResult}</h2>
                <Field label="Why do you overrule it?" hint="This is recorded. The votes are kept.">
                  <textarea rows={2} onInput={(event) => setOverruleReason(event.currentTarget.value)} />
                </Field>
                <PlotWarning of={{ study }}>Excluding it changes their results.</PlotWarning>
              </div>
            )}
            <MergedOutcomes study={study} profile={profile!.id} />
          </Desk>
        )}
      </Loaded>
    </DeskFrame>
  );
}
