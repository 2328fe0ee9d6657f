import type { ComponentChildren } from 'preact';
import { useShortcuts } from '../../ui/shortcuts';
import { Button } from '../../ui/controls';
import type { Action } from '../../ui/hooks';

type Props = {
  letter: string;
  action: Action;
  onPress: () => unknown;
  kind?: 'primary' | 'quiet';
  /** The key writes nothing, so it need not wait to see whether typing follows. */
  isInstant?: boolean;
  children: ComponentChildren;
};

/** A button that a letter key presses too. */
export function KeyButton({ letter, action, onPress, kind, isInstant, children }: Props) {
  useShortcuts(
    { [letter.toLowerCase()]: () => action.run(onPress) },
    { isBusy: action.busy, kind: isInstant ? 'instant' : 'deferred' },
  );
  return (
    <Button kind={kind} action={action} onClick={onPress}>
      {children} <kbd aria-hidden>{letter}</kbd>
    </Button>
  );
}
