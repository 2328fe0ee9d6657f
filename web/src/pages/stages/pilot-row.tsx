// Opening a stage's studies a part at a time.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { count } from '../../rules/format';
import { hasStarted, hasWork, isUnconfigured, openBatches } from '../../rules/stage-setup';
import { Segments } from '../../ui/segments';
import { Switch } from '../../ui/switch';
import { PilotAgreement } from './pilot-agreement';
import { SetupRow } from './setup-row';
import type { Editing } from './use-setup';

type Props = { editing: Editing; progress: Schemas['StageProgress'] };

function NewPilot({ editing: { stored, setup, edit }, progress }: Props) {
  const isOn = setup.opens === 'batch';
  const title =
    hasWork(progress) && (hasStarted(progress) || !isUnconfigured(stored.stage))
      ? 'Keep to a batch of'
      : 'Begin with a pilot of';
  const things = stored.stage.profileId ? 'records' : 'studies';
  const about =
    setup.size === 'solo' || setup.size === 'checked'
      ? `You get some random ${things} first, and can sharpen your rules before you open the rest.`
      : `You ${setup.size === 'pair' ? 'both' : 'all'} get the same random ${things}. Then you see how well you agree, and can sharpen the ${stored.stage.profileId ? 'criteria' : 'form'} before you open the rest.`;
  return (
    <SetupRow
      icon="pilot"
      title={
        <label>
          {title}{' '}
          <input
            type="number"
            min={1}
            required={isOn}
            value={setup.batchSize}
            onInput={(event) => edit({ batchSize: event.currentTarget.value, opens: 'batch' })}
          />
        </label>
      }
      action={<Switch label="Pilot" isOn={isOn} onChange={(on) => edit({ opens: on ? 'batch' : 'none' })} />}
      about={about}
    />
  );
}

export function PilotRow({ editing, progress }: Props) {
  const { link } = useProject();
  const { stored, setup, edit } = editing;
  const { profileId } = stored.stage;
  const batches = openBatches(stored.batches);
  if (batches.length === 0) return <NewPilot editing={editing} progress={progress} />;
  const size = new Set(batches.flatMap(({ studies }) => studies)).size;
  const conflicts = progress.screening?.conflict ?? 0;
  return (
    <SetupRow
      icon="pilot"
      title={`Pilot of ${size.toLocaleString('en')}`}
      action={conflicts > 0 && <a href={link('conflicts')}>Resolve {count(conflicts, 'conflict')}</a>}
      about={
        conflicts > 0
          ? 'Conflicts often point to a criterion that you read differently.'
          : 'Reviewers get only these until you open more.'
      }
    >
      {profileId && <PilotAgreement profile={profileId} />}
      <Segments
        label="What to open"
        options={{
          none: 'Keep to the pilot',
          batch: `Pilot ${setup.batchSize} more`,
          all: `Open all ${profileId ? 'records' : 'studies'}`,
        }}
        chosen={setup.opens}
        onChange={(opens) => edit({ opens })}
      />
    </SetupRow>
  );
}
