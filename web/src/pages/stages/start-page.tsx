// Before her first vote, a lead sets up the team, a pilot and the order.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { Redirect } from 'wouter-preact';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { useLatestOverview } from '../../components/overview/use-overview';
import { count } from '../../rules/format';
import {
  hasStarted,
  isUnconfigured,
  leftToReview,
  openBatches,
  proposedSetup,
  type Setup,
} from '../../rules/stage-setup';
import type { SizedStage } from '../../rules/team-size';
import { remedyOf } from '../../rules/todo';
import { useNavigate } from '../../ui/hooks';
import { Loaded, Note, Page } from '../../ui/layout';
import type { Stored } from './save-setup';
import { SetupCard } from './setup-card';
import { SetupRow } from './setup-row';
import { useLaterStages, useProgress, useSetup, useStoredSetup } from './use-setup';

type Props = { stored: Stored; progress: Schemas['StageProgress']; later: SizedStage[] };

function StartCard({ stored, progress, later }: Props) {
  const { link, hasRole } = useProject();
  const navigate = useNavigate();
  const { stage } = stored;
  const next = hasRole('reviewer') ? link('next', stage.id) : link('stages', stage.id);
  // Another lead may have set it up, or Back may lead here.
  const [hasBegun] = useState(!isUnconfigured(stage) || hasStarted(progress) || openBatches(stored.batches).length > 0);
  const criteria = useGet('/profiles/{profile}', { profile: stage.profileId! }).value?.definition?.criteria;
  // Imported studies are among the stage's, but are decided.
  const records = leftToReview(progress);
  const propose = ({ size }: Setup) => proposedSetup(records, size);
  const editing = useSetup(stored, propose, later);

  const pairs = useLatestOverview().value?.todo.find(({ kind }) => kind === 'pairs');

  async function start() {
    // Saved settings are what marks the stage as set up, so they are sent even if none changed.
    if (await editing.save({ isRanked: editing.setup.isRanked })) navigate(next, 'replace');
  }

  if (hasBegun) return <Redirect to={link('stages', stage.id).slice(1)} replace />;
  const submit = editing.setup.opens === 'batch' ? 'Start the pilot' : 'Start screening';
  const kept = editing.changes.size ? 'Its votes are kept, and counted by the new rule.' : 'Its votes are kept.';
  const effect = progress.reviewers.length > 0 ? `Your team has begun. ${kept}` : undefined;
  return (
    <div class="stack start-screening">
      <Page
        title={`Ready to screen ${count(records, 'record')}`}
        lead="These settings suit most reviews. You can change them later."
      >
        {pairs && (
          <Note tone="warn">
            <span class="grow">{count(pairs.count, 'pair')} may be duplicates, which you would screen twice.</span>
            <a href={link(remedyOf(pairs).path)}>{remedyOf(pairs).label}</a>
          </Note>
        )}
        <SetupCard editing={editing} progress={progress} submit={submit} effect={effect} onSubmit={start}>
          <SetupRow
            icon="protocol"
            title="What you look for"
            action={<a href={link('protocol')}>{criteria ? 'Edit' : 'Write'} the criteria</a>}
            about={criteria ? <span class="criteria-text clamped">{criteria}</span> : 'No criteria are written yet.'}
          />
        </SetupCard>
      </Page>
    </div>
  );
}

export function StartScreeningPage({ stage }: { stage: Schemas['StageView'] }) {
  const progress = useProgress(stage.id);
  const later = useLaterStages(stage);
  return (
    <Loaded from={useStoredSetup(stage.id)}>
      {(stored) => (
        <Loaded from={progress}>
          {(counted) => (
            <Loaded from={later}>{(sized) => <StartCard stored={stored} progress={counted} later={sized} />}</Loaded>
          )}
        </Loaded>
      )}
    </Loaded>
  );
}
