// The server notifies people of every operation that they began. Most results were on their screen, and are only noise here.
import type { OperationView, Schemas } from '@evidenced/client';
import { bodyOf, type ProjectApi } from '../../api/project-api';

const RECENT_OPERATIONS = 100;
const WATCHED_MS = 60_000;

function isNews({ kind, dryRun, status, requestedAt, finishedAt }: OperationView): boolean {
  if (dryRun || kind === 'publicationPreview') return false;
  return status !== 'succeeded' || Date.parse(finishedAt!) - Date.parse(requestedAt) > WATCHED_MS;
}

/** Keeps only the recent operations that failed or took long, and marks the others as read. For administrators. */
export async function withoutOwnActions(api: ProjectApi, page: Schemas['InboxPage']): Promise<Schemas['InboxPage']> {
  if (!page.items.some(({ kind }) => kind === 'operationFinished')) return page;
  const { items: operations } = await api.get('/operations', {}, { limit: RECENT_OPERATIONS });
  const news = new Set(operations.filter(isNews).map(({ id }) => id));
  const isNoise = ({ kind, subjectId }: Schemas['NoticeView']) => kind === 'operationFinished' && !news.has(subjectId!);
  const unread = page.items.filter((notice) => isNoise(notice) && !notice.read).map(({ id }) => id);
  if (unread.length > 0) bodyOf(await api.client.notices.markRead(api.project, unread));
  return {
    ...page,
    items: page.items.filter((notice) => !isNoise(notice)),
    unread: Math.max(0, page.unread - unread.length),
  };
}
