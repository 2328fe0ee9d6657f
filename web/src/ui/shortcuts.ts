import { useWindowEvent } from './hooks';

const TYPING = 'textarea, select, input:not([type=radio], [type=checkbox]), [contenteditable]';

/** Single keys, in lower case. They do nothing while the user types or a dialog is open. */
export function useShortcuts(commands: Record<string, (() => unknown) | undefined>): void {
  useWindowEvent('keydown', (event) => {
    const command = commands[event.key.toLowerCase()];
    if (!command || event.repeat || event.ctrlKey || event.metaKey || event.altKey) return;
    if ((event.target as Element).matches?.(TYPING) || document.querySelector('dialog[open]')) return;
    event.preventDefault();
    command();
  });
}
