// The page's single-key shortcuts share one listener, because a key that none of them takes is a sign of typing.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Keystrokes, type Shortcut } from '../rules/keystrokes';

const FIELD = 'textarea, select, input:not([type=radio], [type=checkbox]), [contenteditable]';
const TEXT_KEY = /^(.|backspace|dead|process)$/u;

type Commands = Record<string, (() => unknown) | undefined>;
/** `isBusy` drops the keys that are pressed meanwhile. */
type Options = { isImmediate?: boolean; isBusy?: boolean };

const bindings = new Set<{ current: Options & { commands: Commands } }>();

const takesText = (): boolean =>
  Boolean(document.activeElement?.matches(FIELD) || document.querySelector('dialog[open]'));

function schedule(run: () => void, ms: number) {
  const timer = setTimeout(run, ms);
  return () => clearTimeout(timer);
}

const hint = Object.assign(document.createElement('p'), {
  className: 'note warn',
  role: 'status',
  textContent: 'You are typing outside a field, so shortcuts are paused. Esc resumes them.',
});

hint.style.cssText = 'position: fixed; inset: auto 1rem 1rem auto; z-index: 10; width: auto; pointer-events: none';

const keystrokes: Keystrokes = new Keystrokes(schedule, () =>
  keystrokes.isTyping && !takesText() ? document.body.append(hint) : hint.remove(),
);

function shortcutOf(key: string): Shortcut | undefined {
  const binding = [...bindings].find(({ current }) => current.commands[key]);
  if (!binding || takesText()) return undefined;
  const { isImmediate, isBusy } = binding.current;
  return { isImmediate, run: () => !isBusy && bindings.has(binding) && binding.current.commands[key]?.() };
}

function onKey(event: KeyboardEvent): void {
  // Autofill sends events without a key.
  if (bindings.size === 0 || !event.key || event.repeat || event.ctrlKey || event.metaKey || event.altKey) return;
  const key = event.key.toLowerCase();
  if (key === 'escape' || (key === 'tab' && keystrokes.isTyping)) keystrokes.reset();
  if (!TEXT_KEY.test(key) && !(key === 'enter' && keystrokes.isTyping)) return;
  const shortcut = shortcutOf(key);
  keystrokes.press(key, shortcut);
  // Space or Enter in a text would press the button that was clicked last.
  if (shortcut || (keystrokes.isTyping && !takesText())) event.preventDefault();
}

addEventListener('keydown', onKey, true);
addEventListener('pointerdown', () => keystrokes.reset(), true);

/** Single keys, in lower case. They do nothing while the user types, in a field or not, or while a dialog is open. */
export function useShortcuts(commands: Commands, options?: Options): void {
  const binding = useRef({ commands, ...options });
  binding.current = { commands, ...options };
  useLayoutEffect(() => {
    bindings.add(binding);
    return () => void bindings.delete(binding);
  }, []);
}
