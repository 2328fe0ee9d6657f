// On every page: all the work that the server does not have yet.
import { useContext, useLayoutEffect } from 'preact/hooks';
import { outbox, transfers, outboxListeners, SLOW_MS } from '../api/commands';
import { ProjectContext } from '../api/context';
import { useRedraw, useWindowEvent } from '../ui/hooks';
import { UpgradeNote } from './upgrade-note';
import { OutboxEntry } from './outbox-entry';
import { TypedText } from './typed-text';
import { UnsentDrafts } from './unsent-drafts';
import { ErrorNote, Note } from '../ui/layout';
import { Failure } from '../api/project-api';
import { count } from '../rules/format';
import { MAX_HOLD_MS } from '../rules/keystrokes';
import { isWorkAtRisk, KEEP_TAB_OPEN } from '../api/storage';
import { forgetUnfinished, unfinishedActions } from '../api/unfinished';

const TICK_MS = 500;
const isSlow = ({ addedAt, vote }: { addedAt: number; vote?: unknown }) =>
  Math.abs(Date.now() - addedAt) >= SLOW_MS + (vote ? MAX_HOLD_MS : 0);

export function Banner() {
  const project = useContext(ProjectContext);
  const redraw = useRedraw();
  const entries = outbox.list();
  const unfinished = unfinishedActions();
  useWindowEvent('storage', redraw);
  useLayoutEffect(() => {
    outboxListeners.add(redraw);
    // A request that hangs causes no event.
    const timer = entries.length + unfinished.length + transfers.size > 0 ? setTimeout(redraw, TICK_MS) : undefined;
    return () => {
      outboxListeners.delete(redraw);
      clearTimeout(timer);
    };
  });
  const votes = entries.filter(({ vote, state }) => vote && state === 'waiting');
  const shown = entries.filter((entry) => entry.problem || isSlow(entry));
  return (
    <div class="stack tight banner">
      <UpgradeNote />
      {entries.some(({ problem }) => problem?.outcome === 'Unauthenticated') && (
        <ErrorNote error={new Failure({ outcome: 'Unauthenticated' })} />
      )}
      {shown.map((entry) => !votes.includes(entry) && <OutboxEntry key={entry.id} entry={entry} />)}
      {votes.some((vote) => shown.includes(vote)) && (
        <Note tone="warn">
          {count(votes.length, 'vote is', 'votes are')} waiting for the server.{' '}
          {isWorkAtRisk() ? KEEP_TAB_OPEN : 'Nothing is lost if you close this tab.'}
        </Note>
      )}
      {[...transfers].map((transfer) =>
        transfer.error ? (
          <Note tone="bad">
            <p class="grow">
              <b>{transfer.label}:</b> the server has not confirmed this.
            </p>
            <a class="button" href={transfer.page} onClick={() => transfers.delete(transfer)}>
              Check its page
            </a>
          </Note>
        ) : (
          (transfer.isRetrying || isSlow(transfer)) && (
            <Note tone={transfer.isRetrying ? 'warn' : 'info'}>
              {transfer.label}: waiting for the server. Keep this tab open.
            </Note>
          )
        ),
      )}
      {unfinished.filter(isSlow).map(({ label, advice, page }) => (
        <Note key={page} tone="warn">
          <p class="grow">
            <b>{label}:</b> not finished. {advice}
          </p>
          {page !== location.hash && <a href={page}>Open its page</a>}
          <button onClick={() => forgetUnfinished(page)}>Dismiss</button>
        </Note>
      ))}
      <TypedText />
      {project && <UnsentDrafts />}
    </div>
  );
}
