// Long lists and figures are drawn in part, until the user needs the whole page.
import type { RefObject } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useWindowEvent } from './hooks';

/** True once the user has printed the page, or has opened the browser's search by its key. */
export function useNeedsWholePage(): boolean {
  const [isNeeded, setNeeded] = useState(false);
  useWindowEvent('beforeprint', () => setNeeded(true));
  useWindowEvent('keydown', ({ key, ctrlKey, metaKey }) => {
    if (key === 'F3' || (key === 'f' && (ctrlKey || metaKey))) setNeeded(true);
  });
  return isNeeded;
}

/** Calls `onNear` when the element is within half a screen of being seen. Without it, nothing is watched. */
export function useWhenNear(element: RefObject<Element | null>, onNear: (() => void) | undefined): void {
  // Not an IntersectionObserver, which would miss an element that is scrolled out sideways.
  useEffect(() => {
    if (!onNear) return;
    const listening = new AbortController();
    const options = { capture: true, passive: true, signal: listening.signal };
    function check() {
      const { top, bottom } = element.current?.getBoundingClientRect() ?? { top: Infinity, bottom: Infinity };
      if (bottom > -innerHeight / 2 && top < 1.5 * innerHeight) onNear!();
    }
    check();
    addEventListener('scroll', check, options);
    addEventListener('resize', check, options);
    return () => listening.abort();
  }, [onNear]);
}

/** The first `limit` items, and the button that shows the others. `noun` is plural. */
export function useFirstItems<T>(items: T[], limit: number, noun: string) {
  const [isAsked, setAsked] = useState(false);
  const isWhole = useNeedsWholePage() || isAsked || items.length <= limit;
  const showAll = !isWhole && (
    <div class="row">
      <button type="button" onClick={() => setAsked(true)}>
        Show all {items.length.toLocaleString('en')} {noun}
      </button>
    </div>
  );
  return { shown: isWhole ? items : items.slice(0, limit), showAll };
}
