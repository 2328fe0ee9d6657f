import { useEffect, useRef } from 'preact/hooks';
import { useLatestOverview } from '../components/overview/use-overview';
import { useInbox } from '../pages/inbox/use-inbox';
import { countsByPlace } from '../rules/todo';
import type { Counts } from './menu-model';
import { useOpenDifferences } from './use-open-differences';

/** The numbers in all badges: the to-do list, and unread notices. They are read again when another `place` opens. */
export function useMenuCounts(place: string | undefined): Counts {
  const inbox = useInbox();
  const differences = useOpenDifferences();
  // That page reads the overview itself.
  const reads = place !== 'overview';
  const overview = useLatestOverview({ reads });
  useEffect(() => void Promise.all([inbox.reload(), reads && overview.reload()]), [place]);
  const counts = countsByPlace(overview.value?.todo ?? []);
  // Any answer makes the checks due, and only the overview and their own page run them. Until then, the count stays.
  const problems = useRef<number | undefined>(undefined);
  if (!overview.value?.steps.some(({ kind, partial }) => kind === 'checks' && partial))
    problems.current = counts['checks'];
  // An open query or change request usually has an unread notice too, so the two are not added.
  return {
    checks: problems.current,
    ...counts,
    'second-reading': differences,
    inbox: Math.max(counts['inbox'] ?? 0, inbox.value?.unread ?? 0),
  };
}
