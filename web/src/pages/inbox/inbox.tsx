import { bodyOf } from '../../api/project-api';
import { useProject } from '../../api/context';
import { POLL_MS, useInbox, useNotices } from './use-inbox';
import { MailButton } from './mail-button';
import { NoticeLine } from './notice-line';
import { OpenItems } from './open-items';
import { resolutionOf } from './notices';
import { Button } from '../../ui/controls';
import { Badge, Card, Page, PagedList } from '../../ui/layout';
import { tracked } from '../../api/commands';

export function InboxPage() {
  const inbox = useInbox();
  const load = useNotices();
  const { api } = useProject(),
    { notices } = api.client;
  const markRead = (ids: string[]) => notices.markRead(api.project, ids).then(bodyOf);

  async function markAllRead() {
    let cursor: string | undefined;
    do {
      const { items, next } = await api.get('/inbox', {}, { unread: true, cursor });
      if (items.length > 0) await markRead(items.map(({ id }) => id));
      cursor = next ?? undefined;
    } while (cursor);
  }

  return (
    <Page
      title="Inbox"
      actions={
        <>
          <MailButton client={api.client} />
          <Button disabled={!inbox.value?.unread} onClick={() => tracked('Mark all as read', markAllRead)}>
            Mark all as read
          </Button>
        </>
      }
    >
      <OpenItems />
      <Card>
        <PagedList load={load} refetchInterval={POLL_MS} empty="You have no notices.">
          {(notice) => (
            <>
              <NoticeLine notice={notice} />
              {notice.resolved && <Badge>{resolutionOf(notice)}</Badge>}
              {!notice.read && (
                <Button kind="quiet" onClick={() => tracked('Mark as read', () => markRead([notice.id]))}>
                  Mark as read
                </Button>
              )}
            </>
          )}
        </PagedList>
      </Card>
    </Page>
  );
}
