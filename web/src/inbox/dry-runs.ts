// The server notifies of every operation. A dry run's result was on the screen, so its notice is only noise.
import type { Schemas } from '@evidenced/client';
import { bodyOf, type ProjectApi } from '../api';

const RECENT_OPERATIONS = 100;

/** Leaves the notices of recent dry runs out of `page`, and marks them as read. For administrators. */
export async function withoutDryRuns(api: ProjectApi, page: Schemas['InboxPage']): Promise<Schemas['InboxPage']> {
  if (!page.items.some(({ kind }) => kind === 'operationFinished')) return page;
  const { items: operations } = await api.get('/operations', {}, { limit: RECENT_OPERATIONS });
  const isDryRun = ({ subjectId }: Schemas['NoticeView']) =>
    operations.some(({ id, kind, dryRun }) => id === subjectId && (dryRun || kind === 'publicationPreview'));
  const unread = page.items.filter((notice) => isDryRun(notice) && !notice.read).map(({ id }) => id);
  if (unread.length > 0) bodyOf(await api.client.notices.markRead(api.project, unread));
  return {
    ...page,
    items: page.items.filter((notice) => !isDryRun(notice)),
    unread: Math.max(0, page.unread - unread.length),
  };
}
