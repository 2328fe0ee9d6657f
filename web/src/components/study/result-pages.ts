// Reads a whole filtered list for work on it, where a missing study would go unnoticed.
import type { ProjectApi } from '../../api/project-api';
import { queryOf, type Filters } from './filters';

const IDS_PAGE = 500;

type PageRequest = { limit: number; cursor?: string; details?: boolean };

/** Rejects while the list may be incomplete. */
export async function completePage(api: ProjectApi, filters: Filters, request: PageRequest) {
  const page = await api.get('/studies', {}, { ...queryOf(filters), ...request });
  if (page.indexing) throw new Error('The list is still being brought up to date. Try again in a moment.');
  return page;
}

export async function allIds(api: ProjectApi, filters: Filters, signal: AbortSignal): Promise<string[]> {
  const ids: string[] = [];
  let cursor: string | undefined;
  do {
    signal.throwIfAborted();
    // No correction can move a study across the cursor in this order.
    const page = await completePage(api, { ...filters, sort: 'added' }, { limit: IDS_PAGE, cursor, details: false });
    ids.push(...page.items.map(({ id }) => id));
    cursor = page.next ?? undefined;
  } while (cursor);
  return ids;
}
