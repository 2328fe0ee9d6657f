// A stage's card on its own page, where a change can affect work that is done.
import type { Schemas } from '@evidenced/client';
import { NEWCOMER_ADVICE } from '../../rules/blinding';
import { count } from '../../rules/format';
import { hasWork } from '../../rules/stage-setup';
import { askToConfirm } from '../../ui/dialog';
import type { Stored } from './save-setup';
import { SetupCard } from './setup-card';
import { useSetup } from './use-setup';

export function StageForm({ stored, progress }: { stored: Stored; progress: Schemas['StageProgress'] }) {
  const editing = useSetup(stored);
  const { setup, changes } = editing;
  const opened = { none: 0, batch: Number(setup.batchSize), all: progress.unopened ?? 0 }[setup.opens];
  const things = stored.stage.profileId ? count(opened, 'record') : count(opened, 'study', 'studies');

  async function save() {
    const [question, ...consequences] = [
      changes.size &&
        hasWork(progress) &&
        'All work is kept, but it is counted again by the new rule, so results can change. Continue?',
      changes.size === 'solo' && hasWork(progress) && NEWCOMER_ADVICE,
      changes.importedSuffices === false && 'Ask a colleague to extract every imported study again?',
    ].filter((text) => typeof text === 'string');
    if (!question || (await askToConfirm(question, 'Save', consequences))) await editing.save();
  }

  return (
    <SetupCard
      editing={editing}
      progress={progress}
      submit="Save"
      effect={opened > 0 ? `Saving opens ${things}.` : undefined}
      isUnsaved={Object.keys(changes).length > 0}
      onSubmit={save}
    />
  );
}
