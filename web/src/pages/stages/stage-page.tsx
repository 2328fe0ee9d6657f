// One stage: its settings, its progress, and completing it.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useMembers } from '../../components/members/members';
import { OpenWork } from '../../components/overview/open-work';
import { ChainRepair } from '../../components/stages/chain-repair';
import { DeleteButton } from '../../components/stages/delete-button';
import { count } from '../../rules/format';
import { hasWork, leftToReview, openBatches } from '../../rules/stage-setup';
import { Field, Form, textOf } from '../../ui/controls';
import { Dropdown } from '../../ui/dropdown';
import { Icon } from '../../ui/icon';
import { Loaded, Note, Page } from '../../ui/layout';
import { Completion } from './completion';
import { OpenStudies } from './open-studies';
import { ReviewerProgress } from './reviewer-progress';
import { StageForm } from './stage-form';
import { StageProgress } from './stage-progress';
import { useProgress, useStoredSetup } from './use-setup';

type Stage = Schemas['StageView'];
type Progress = Schemas['StageProgress'];

const isFinished = (progress: Progress): boolean =>
  progress.complete && hasWork(progress) && leftToReview(progress) === 0;

function leadOf(stage: Stage, progress?: Progress): string | undefined {
  if (stage.status === 'Completed') return 'This stage is completed, so its votes, answers and rules cannot change.';
  if (!progress?.unopened || !isFinished(progress)) return undefined;
  const rest = stage.profileId ? count(progress.unopened, 'record') : count(progress.unopened, 'study', 'studies');
  return `The pilot is done. ${progress.screening?.conflict ? 'Talk over its conflicts, then open' : 'Now open'} the other ${rest}.`;
}

export function StagePage({ stage }: { stage: Stage }) {
  const { api, link } = useProject();
  const ids = { stage: stage.id };
  const members = useMembers();
  const stored = useStoredSetup(stage.id);
  const progress = useProgress(stage.id);
  const [isCompleting, setCompleting] = useState(false);
  const isCompleted = stage.status === 'Completed';
  const counted = progress.value;
  const waitsForNothing = counted && isFinished(counted) && !counted.unopened && !counted.screening?.conflict;
  const complete = !isCompleted && !isCompleting && (
    <button type="button" onClick={() => setCompleting(true)}>
      Complete the stage
    </button>
  );
  // By then the refresh has unmounted this page.
  const leave = () => location.hash === link('stages', stage.id) && location.replace(link('stages'));

  async function reopen(data: FormData) {
    setCompleting(false);
    await api.post('/stages/{stage}/reopen', ids, { reason: textOf(data, 'reason') });
  }

  const actions = (
    <>
      {waitsForNothing && complete}
      <Dropdown
        kind="quiet"
        label={
          <>
            <Icon name="more" /> <span class="visually-hidden">More</span>
          </>
        }
      >
        {!waitsForNothing && complete}
        <DeleteButton name={stage.name} begin={() => api.delete('/stages/{stage}', ids)} onDeleted={leave} />
      </Dropdown>
    </>
  );
  return (
    <Page title={stage.name} lead={leadOf(stage, counted)} actions={actions}>
      <ChainRepair />
      {stage.source === 'external' && (
        <Note>
          <span class="grow">This stage holds work from another tool.</span>
          <a href={link('move-in', stage.id)}>Finish moving in</a>
        </Note>
      )}
      {isCompleting && !isCompleted && <Completion stage={stage} members={members} />}
      {isCompleted && (
        <>
          <OpenWork stage={stage}>This stage is completed, but work is open in it or before it.</OpenWork>
          <Form inline submit="Reopen" onSubmit={reopen}>
            <Field label="Reason for reopening">
              <input name="reason" required />
            </Field>
          </Form>
        </>
      )}
      <Loaded from={stored}>
        {(value) => (
          <Loaded from={progress}>
            {(totals) => (
              <div class="beside-setup">
                <div class="stack">
                  <StageForm stored={value} progress={totals} />
                  <ReviewerProgress stage={stage} progress={totals} members={members} />
                  {!isCompleted && <OpenStudies stage={stage.id} />}
                </div>
                <StageProgress progress={totals} isPilot={openBatches(value.batches).length > 0} />
              </div>
            )}
          </Loaded>
        )}
      </Loaded>
    </Page>
  );
}
