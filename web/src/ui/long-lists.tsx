// Long lists and figures are drawn in part, until the user needs the whole page.
import { useState } from 'preact/hooks';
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
