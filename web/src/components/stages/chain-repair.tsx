import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { Note } from '../../ui/layout';

type Stage = Schemas['StageView'];

/** Offers administrators to put each form behind the last screening stage. */
export function ChainRepair() {
  const { api, stages, hasRole } = useProject();
  if (!hasRole('admin')) return null;
  const bypasses = stages.flatMap((stage) => {
    const last = stages.find(({ profileId }) => profileId && profileId === stage.bypassedProfileId);
    return last ? [{ stage, last }] : [];
  });

  async function repair(stage: Stage, last: Stage) {
    const settings = { baseVersion: stage.settingsVersion, requiresInclude: last.profileId! };
    const { id } = await api.post('/stages/{stage}/settings', { stage: stage.id }, settings);
    await api.succeeded(id);
  }

  return (
    <>
      {bypasses.map(({ stage, last }) => (
        <Note tone="warn" key={stage.id}>
          <span class="grow">
            “{stage.name}” also takes studies that “{last.name}” has not included, so reviewers may extract them in
            vain.
          </span>
          <Button
            confirm={`Limit “${stage.name}” to the studies included at “${last.name}”? Work on the others is kept, but no longer counts.`}
            onClick={() => repair(stage, last)}
          >
            Take only included studies
          </Button>
        </Note>
      ))}
    </>
  );
}
