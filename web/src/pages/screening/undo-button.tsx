import { Button } from '../../ui/controls';
import { useAction } from '../../ui/hooks';
import { ErrorNote } from '../../ui/layout';
import { useShortcuts } from '../../ui/shortcuts';

/** Undo after the last study, where there are no vote buttons. */
export function UndoButton({ onUndo }: { onUndo: () => Promise<void> }) {
  const action = useAction();
  useShortcuts({ u: () => action.run(onUndo) });
  return (
    <>
      <Button action={action} onClick={onUndo}>
        Undo <kbd>U</kbd>
      </Button>
      <ErrorNote error={action.error} />
    </>
  );
}
