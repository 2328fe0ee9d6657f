import { useEffect } from 'preact/hooks';
import { useInbox } from '../pages/inbox/inbox';
import type { Counts } from './menu-model';

/** The numbers in all badges of the menu and its tabs. They are read again when another `place` opens. */
export function useMenuCounts(place: string | undefined): Counts {
  const inbox = useInbox();
  useEffect(() => void inbox.reload(), [place]);
  return { inbox: inbox.value?.unread };
}
