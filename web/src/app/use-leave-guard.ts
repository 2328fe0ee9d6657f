// Asks before a link, Back, Forward or closing the tab discards unsaved input.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { askToDiscard } from '../ui/dialog';
import { useWindowEvent } from '../ui/hooks';
import { discardUnsaved, hasUnsavedInput } from '../ui/unsaved';

/** The state of each history entry that was shown. Only Back and Forward arrive at an entry that has it. */
const VISITED = 'visited';

const pathOf = (url: string) => new URL(url, location.href).hash.split('?')[0];

async function askToLeave(): Promise<boolean> {
  const hasAgreed = await askToDiscard();
  if (hasAgreed) discardUnsaved();
  return hasAgreed;
}

/** For the component that renders at every change of the address. */
export function useLeaveGuard(): void {
  const shown = useRef(location.href);
  const hasAgreed = useRef(false);
  const wouldDiscard = (url: string) => pathOf(url) !== pathOf(shown.current) && hasUnsavedInput();
  function arrive() {
    shown.current = location.href;
    if (!history.state) history.replaceState(VISITED, '');
  }
  useLayoutEffect(arrive);

  useWindowEvent('popstate', async ({ state }) => {
    const isAllowed = !state || hasAgreed.current || !wouldDiscard(location.href);
    hasAgreed.current = false;
    if (isAllowed) return arrive();
    // Back cannot be cancelled. The address is restored before the router reads it, with the destination behind it.
    history.pushState(VISITED, '', shown.current);
    hasAgreed.current = await askToLeave();
    if (hasAgreed.current) history.back();
  });

  useWindowEvent('click', async (event) => {
    // The attribute, because the property is no string for a link in a plot.
    const href = (event.target as Element).closest('a[href^="#/"]:not([target])')?.getAttribute('href');
    const opensElsewhere = event.ctrlKey || event.metaKey || event.shiftKey;
    if (!href || opensElsewhere || event.defaultPrevented || !wouldDiscard(href)) return;
    event.preventDefault();
    if (await askToLeave()) location.assign(href);
  });

  useWindowEvent('beforeunload', (event) => hasUnsavedInput() && event.preventDefault());
}
