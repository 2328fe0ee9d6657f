import { useEffect, useRef } from 'preact/hooks';
import { useProject } from '../api/context';
import { recountOverview, useLatestOverview } from '../components/overview/use-overview';
import { useInbox } from '../pages/inbox/use-inbox';
import { countsByPlace } from '../rules/todo';
import type { Counts } from './menu-model';
import { useOpenDifferences } from './use-open-differences';

/** The checks read the whole project, so a run of changes shares one recount. */
const RECOUNT_MS = 15_000;

/** Runs the checks soon, while a visible badge shows their outdated count. After a failure it tries again. */
function useRecount(isOutdated: boolean): void {
  const { api } = useProject();
  useEffect(() => {
    if (!isOutdated) return;
    let isRunning = false;
    const timer = setInterval(() => {
      if (document.hidden || isRunning) return;
      isRunning = true;
      void Promise.allSettled([recountOverview(api)]).then(() => (isRunning = false));
    }, RECOUNT_MS);
    return () => clearInterval(timer);
  }, [isOutdated]);
}

/** The numbers in all badges: the to-do list, and unread notices. They are read again when another `place` opens. */
export function useMenuCounts(place: string | undefined): Counts {
  const inbox = useInbox();
  const differences = useOpenDifferences();
  // That page reads the overview itself.
  const reads = place !== 'overview';
  const overview = useLatestOverview({ reads });
  useEffect(() => void Promise.all([inbox.reload(), reads && overview.reload()]), [place]);
  const counts = countsByPlace(overview.value?.todo ?? []);
  // Any answer makes the checks due. Their count stays until they have run again.
  const problems = useRef<number | undefined>(undefined);
  const areChecksDue = overview.value?.steps.some(({ kind, partial }) => kind === 'checks' && partial);
  if (!areChecksDue) problems.current = counts['checks'];
  useRecount(Boolean(reads && areChecksDue && problems.current));
  // An open query or change request usually has an unread notice too, so the two are not added.
  return {
    checks: problems.current,
    ...counts,
    'second-reading': differences,
    inbox: Math.max(counts['inbox'] ?? 0, inbox.value?.unread ?? 0),
  };
}
