// The page's single-key shortcuts share one listener, because a key that none of them takes is a sign of typing.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { count } from '../rules/format';
import { Keystrokes, type Shortcut } from '../rules/keystrokes';

const FIELD = 'textarea, select, input:not([type=radio], [type=checkbox]), [contenteditable]';
const TEXT_KEY = /^(.|backspace|dead|process|enter)$/u;
const NOTICE_MS = 8000;

type Commands = Record<string, Shortcut['run'] | undefined>;
type Options = {
  /** `deferred` by default. A function is called when the key is pressed. */
  kind?: Shortcut['kind'] | (() => Shortcut['kind']);
  /** Keys are refused meanwhile, with a notice. */
  isBusy?: boolean;
  standsAlone?: Shortcut['standsAlone'];
  /** When the subject of the keys appeared, by `performance.now()`. */
  shownAt?: number;
};

const bindings = new Set<{ current: Options & { commands: Commands } }>();

const takesText = (): boolean =>
  Boolean(document.activeElement?.matches(FIELD) || document.querySelector('dialog[open]'));

function schedule(run: () => void, ms: number) {
  const timer = setTimeout(run, ms);
  return () => clearTimeout(timer);
}

const keystrokes = new Keystrokes(schedule, announceTyping);
const notice = Object.assign(document.createElement('p'), { className: 'note warn', role: 'alert' });
// Over the header, because a page's main buttons are at the bottom.
notice.style.cssText =
  'position: fixed; inset: 0.25rem 1rem auto auto; margin: 0; z-index: 10; width: auto; pointer-events: none';
let stopNoticeTimer: (() => void) | undefined;

function announce(text: string): void {
  if (notice.textContent !== text) notice.textContent = text;
  if (!notice.isConnected) document.body.append(notice);
  stopNoticeTimer?.();
  stopNoticeTimer = schedule(() => notice.remove(), NOTICE_MS);
}

const announceIgnored = (key: string) => announce(`${key.toUpperCase()} was ignored: the page was not ready for it.`);

function announceTyping(): void {
  const { cancelled, kept } = keystrokes.run!;
  if (takesText() && cancelled.length === 0) return;
  const sentences = [
    'You typed outside a field.',
    cancelled.length > 0 && `${cancelled.join(', ').toUpperCase()} did not count.`,
    kept.length > 0 && `${count(kept.length, 'earlier key')} did count: check My votes.`,
    'Shortcuts work again after a pause or Esc.',
  ];
  announce(sentences.filter(Boolean).join(' '));
}

function shortcutOf(key: string, pressedAt: number): Shortcut | undefined {
  const binding = [...bindings].find(({ current }) => current.commands[key]);
  if (!binding || takesText()) return undefined;
  const { commands, kind = 'deferred', isBusy, standsAlone, shownAt = -Infinity } = binding.current;
  return {
    kind: typeof kind === 'function' ? kind() : kind,
    isBusy,
    standsAlone,
    shownForMs: pressedAt - shownAt,
    run: (hold) => (bindings.has(binding) && !binding.current.isBusy ? commands[key]!(hold) : announceIgnored(key)),
  };
}

/** Keys that only move the focus change nothing, so a page with no others needs no guard against typing. */
const onlyFocuses = (): boolean => [...bindings].every(({ current }) => current.kind === 'focus');

function focusBy(event: KeyboardEvent, key: string): void {
  const shortcut = shortcutOf(key, event.timeStamp);
  if (!shortcut) return;
  event.preventDefault();
  shortcut.run();
}

function onKey(event: KeyboardEvent): void {
  // Autofill sends events without a key.
  if (bindings.size === 0 || !event.key || event.repeat || event.ctrlKey || event.metaKey || event.altKey) return;
  const key = event.key.toLowerCase();
  if (onlyFocuses()) return focusBy(event, key);
  if (key === 'escape') notice.remove();
  if (key === 'escape' || key === 'tab') keystrokes.end();
  if (!TEXT_KEY.test(key)) return;
  const isInField = takesText();
  const verdict = keystrokes.press(key, shortcutOf(key, event.timeStamp));
  if (verdict === 'typing') announceTyping();
  if (verdict === 'early') announceIgnored(key);
  // Space or Enter in a text would press the button that was clicked last.
  if (verdict !== 'browser' && !isInField) event.preventDefault();
}

addEventListener('keydown', onKey, true);
for (const type of ['pointerdown', 'hashchange', 'pagehide']) addEventListener(type, () => keystrokes.end(), true);

/** The keys so far count, and the next one is not taken for typing. */
export const endKeyRun = (): void => keystrokes.end();

/** Single keys, in lower case. They do nothing while the user types, in a field or not, or while a dialog is open. */
export function useShortcuts(commands: Commands, options?: Options): void {
  const binding = useRef({ commands, ...options });
  binding.current = { commands, ...options };
  useLayoutEffect(() => {
    bindings.add(binding);
    return () => void bindings.delete(binding);
  }, []);
}
