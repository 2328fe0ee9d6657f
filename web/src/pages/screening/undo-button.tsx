import { Button } from '../../ui/controls';
import { useAction } from '../../ui/hooks';
import { ErrorNote } from '../../ui/layout';
import { useShortcuts } from '../../ui/shortcuts';
import type { StudyQueue } from './study-queue';

/** Undo while no study is shown, so there are no vote buttons. */
export function UndoButton({ queue }: { queue: StudyQueue }) {
  const onUndo = () => queue.undo();
  const action = useAction();
  useShortcuts(
    { u: () => action.run(onUndo) },
    { isBusy: action.busy, kind: () => (queue.isLastHeld() ? 'instant' : 'deferred') },
  );
  return (
    <>
      <Button action={action} onClick={onUndo}>
        Undo <kbd>U</kbd>
      </Button>
      <ErrorNote error={action.error} />
    </>
  );
}
