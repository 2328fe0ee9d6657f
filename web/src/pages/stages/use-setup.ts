// What has been edited in a stage's card, and saving it.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useGet, useRead } from '../../api/query';
import { listedIfCutOff } from '../../api/unfinished';
import { isUpgradePending } from '../../api/upgrade';
import { readTeamSize } from '../../components/stages/stage-team';
import { changesOf, laterStages, type Setup } from '../../rules/stage-setup';
import { stagesThatFollow, type SizedStage } from '../../rules/team-size';
import { readSetup, saveSetup, type Saved, type Stored } from './save-setup';

const RECOUNT_MS = 1000;

export function useStoredSetup(stage: string) {
  const { api } = useProject();
  return useRead(['setup', stage], () => readSetup(api, stage));
}

export function useLaterStages(first: Schemas['StageView']) {
  const { api, stages } = useProject();
  const sized = async (stage: Schemas['StageView']): Promise<SizedStage> => ({
    id: stage.id,
    name: stage.name,
    size: await readTeamSize(api, stage),
  });
  return useRead(['later stages', first.id], () => Promise.all(laterStages(first, stages).map(sized)));
}

/** New rules have the studies counted again, which is awaited. */
export function useProgress(stage: string) {
  const progress = useGet('/stages/{stage}/progress', { stage });
  const enabled = progress.value?.complete === false;
  useGet('/stages/{stage}/progress', { stage }, undefined, { enabled, refetchInterval: RECOUNT_MS });
  return progress;
}

/** `propose` gives the values that the card shows until they are edited or saved. `later` stages may follow its team size. */
export function useSetup(stored: Stored, propose?: (chosen: Setup) => Partial<Setup>, later: SizedStage[] = []) {
  const { api, link } = useProject();
  const [edits, setEdits] = useState<Partial<Setup>>({});
  const [opened, setOpened] = useState<Stored>();
  const [saved, setSaved] = useState<Saved>();
  const [isProposing, setProposing] = useState(true);
  const wanted = { ...(isProposing && propose?.({ ...stored.setup, ...edits })), ...edits };
  const base = opened ?? stored;
  const changes = changesOf(base.setup, wanted);
  const following = isUpgradePending() ? [] : stagesThatFollow(later, base.setup.size, changes.size ?? null);

  function edit(more: Partial<Setup>) {
    setOpened(base);
    setEdits((earlier) => ({ ...earlier, ...more }));
    setSaved(undefined);
  }

  /** Resolves to whether every part was saved. Those that failed stay edited. `always` is sent even if it is unchanged. */
  async function save(always: Partial<Setup> = {}): Promise<boolean> {
    const unfinished = {
      label: 'Save the stage',
      advice: 'Check its settings, and save them again if necessary.',
      page: link('stages', stored.stage.id),
    };
    const result = await listedIfCutOff(unfinished, () =>
      saveSetup(
        api,
        base,
        { ...always, ...changes },
        following.map(({ id }) => id),
      ),
    );
    const failed: string[] = result.failures.flatMap(({ part }) => part.fields);
    const kept = failed.includes('opens') ? [...failed, 'batchSize', 'batchFor'] : failed;
    setEdits(Object.fromEntries(Object.entries(changes).filter(([field]) => kept.includes(field))));
    setOpened(undefined);
    setProposing(false);
    setSaved(result);
    return failed.length === 0;
  }

  return { stored, setup: { ...stored.setup, ...wanted }, changes, later, following, saved, edit, save };
}

export type Editing = ReturnType<typeof useSetup>;
