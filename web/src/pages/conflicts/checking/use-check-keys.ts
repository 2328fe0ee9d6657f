// 1 confirms, O corrects and N skips. None acts before the line's page is drawn.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { RUN_MS, WORD_MS, type Hold } from '../../../rules/keystrokes';
import { endKeyRun, useShortcuts } from '../../../ui/shortcuts';
import type { Checking } from './use-checking';

/** False if the card is scrolled away, or the paper covers it. */
function isCardInView(): boolean {
  const card = document.querySelector('.check.current .values');
  const { left, top, height } = card?.getBoundingClientRect() ?? new DOMRect();
  const found = document.elementFromPoint(left + 8, top + Math.min(height / 2, 16));
  return Boolean(card?.contains(found));
}

/** `shownAt` is undefined while the current line cannot be judged. */
export function useCheckKeys(checking: Checking, shownAt: number | undefined): void {
  const { current, isTyping, isDue } = checking;
  const lastKeyAt = useRef(-Infinity);
  const line = isTyping ? undefined : current;
  const command = (run: (hold?: Hold) => void) =>
    line &&
    ((hold?: Hold) => {
      lastKeyAt.current = performance.now();
      if (isCardInView()) run(hold);
      else checking.show(line);
    });
  const guard = { isBusy: shownAt === undefined, shownAt };
  useShortcuts(
    { 1: command((hold) => checking.confirm(line!, hold)), n: command(() => checking.skip(line!)) },
    { ...guard, kind: 'instant' },
  );
  // Right after another key it waits, because what is then typed into the field would cancel that key.
  const kind = () => (performance.now() - lastKeyAt.current > RUN_MS ? 'focus' : 'deferred');
  useShortcuts({ o: command(() => checking.correct(line!)) }, { ...guard, kind });

  const isFinished = !isDue && !current;
  useLayoutEffect(() => {
    if (!isFinished) return;
    const timer = setTimeout(() => {
      // Otherwise Enter would count as typing, and take the last confirmation back.
      endKeyRun();
      document.querySelector<HTMLElement>('.toolbar .primary')?.focus();
    }, WORD_MS / 2);
    return () => clearTimeout(timer);
  }, [isFinished]);
}
