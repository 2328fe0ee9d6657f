import { useState } from 'preact/hooks';
import { useWindowEvent } from '../../ui/hooks';
import { Icon } from '../../ui/icon';
import type { MenuEntry } from '../menu-model';
import { JumpDialog } from './jump-dialog';

export function JumpTo({ entries }: { entries: MenuEntry[] }) {
  // Each opening has its own dialog, because one that Escape has closed reports that only a frame later.
  const [opening, setOpening] = useState({ number: 0, isOpen: false });
  const open = () => setOpening(({ number }) => ({ number: number + 1, isOpen: true }));
  const close = () => setOpening((latest) => (latest === opening ? { ...opening, isOpen: false } : latest));
  useWindowEvent('keydown', (event) => {
    if (!(event.ctrlKey || event.metaKey) || event.shiftKey || event.altKey || event.key?.toLowerCase() !== 'k') return;
    event.preventDefault();
    open();
  });
  return (
    <>
      <button type="button" class="jump" aria-keyshortcuts="Control+K Meta+K" onClick={open}>
        <Icon name="search" />
        <span class="grow">Jump to a study, analysis or page</span>
        <kbd aria-hidden>{/Mac|iP/.test(navigator.platform) ? '⌘ K' : 'Ctrl K'}</kbd>
      </button>
      {opening.isOpen && <JumpDialog key={opening.number} entries={entries} onClose={close} />}
    </>
  );
}
