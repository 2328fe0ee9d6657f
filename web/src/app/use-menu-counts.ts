import { useEffect } from 'preact/hooks';
import { useTodo } from '../components/overview/use-overview';
import { useInbox } from '../pages/inbox/inbox';
import { countsByPlace } from '../rules/todo';
import type { Counts } from './menu-model';

/** The numbers in all badges: the to-do list, and unread notices. They are read again when another `place` opens. */
export function useMenuCounts(place: string | undefined): Counts {
  const inbox = useInbox();
  const todo = useTodo();
  useEffect(() => void Promise.all([inbox.reload(), todo.reload()]), [place]);
  return { ...countsByPlace(todo.value ?? []), inbox: inbox.value?.unread };
}
