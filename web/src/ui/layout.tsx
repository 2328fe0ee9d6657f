// Page structure, and the loading, empty and error states.
import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Failure, problemOf } from '../api/project-api';
import { signIn } from '../api/auth';
import { sentenceOf } from '../api/refusals';
import { RemedyLink } from './remedy-link';
import { useRedraw, useWindowEvent, type Loading } from './hooks';
import { useRead } from '../api/query';

type Children = { children?: ComponentChildren };
export type Tone = 'good' | 'bad' | 'warn' | 'info';

export type PageHeading = { title: string; lead?: ComponentChildren; actions?: ComponentChildren };

/** Names the browser's tab too, and takes the focus when its page opens. */
export function PageTitle({ title, isHidden }: { title: string; isHidden?: boolean }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    document.title = `${title} · evidenced`;
    heading.current?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }, [title]);
  return (
    <h1 ref={heading} class={isHidden ? 'visually-hidden' : undefined} tabIndex={-1}>
      {title}
    </h1>
  );
}

export function Page({ title, lead, actions, children }: Children & PageHeading) {
  return (
    <>
      <div class="row page-heading">
        <div class="grow">
          <PageTitle title={title} />
          {lead && <p class="muted">{lead}</p>}
        </div>
        {actions}
      </div>
      {children}
    </>
  );
}

export function Card({ title, actions, children }: Children & { title?: string; actions?: ComponentChildren }) {
  return (
    <section class="card stack">
      {title && (
        <div class="row">
          <h2 class="grow">{title}</h2>
          {actions}
        </div>
      )}
      {children}
    </section>
  );
}

export const Badge = ({ tone, children }: Children & { tone?: Tone }) => (
  <span class={`badge ${tone ?? ''}`}>{children}</span>
);
export const Empty = ({ children }: Children) => <p class="empty">{children}</p>;

export function Note({ tone = 'info', children }: Children & { tone?: Tone }) {
  return (
    <div class={`note row ${tone}`} role={tone === 'bad' ? 'alert' : 'status'}>
      {children}
    </div>
  );
}

export function ErrorNote({ error, children }: Children & { error: unknown }) {
  // The banner says what became of a discarded step.
  if (!error || (error instanceof Failure && error.result.outcome === 'Discarded')) return null;
  const details = problemOf(error, 'ValidationFailed')
    ?.errors?.slice(0, 20)
    .map(({ code, question, column, message }) => {
      // The server's message about a file names the column itself.
      const sentence = sentenceOf(code);
      const place = question ?? (sentence && column);
      return `${place ? `${place}: ` : ''}${sentence ?? message}`;
    });
  return (
    <Note tone="bad">
      <div class="grow">
        {details ? 'This could not be done:' : error instanceof Error ? error.message : String(error)}
        {details && (
          <ul>
            {details.map((detail) => (
              <li>{detail}</li>
            ))}
          </ul>
        )}
      </div>
      <RemedyLink error={error} />
      {problemOf(error, 'Unauthenticated') ? (
        <button type="button" onClick={signIn}>
          Sign in again
        </button>
      ) : (
        children
      )}
    </Note>
  );
}

export function LoadingNote() {
  const redraw = useRedraw();
  useWindowEvent('offline', redraw);
  useWindowEvent('online', redraw);
  return (
    <p class="loading" role="status">
      {navigator.onLine ? 'Loading…' : 'You are offline. This goes on when you are connected again.'}
    </p>
  );
}

export function Loaded<T>({ from, children }: { from: Loading<T>; children: (value: T) => ComponentChildren }) {
  // A refresh that fails must not take away what is being edited.
  return (
    <>
      <ErrorNote error={from.error}>
        <button type="button" onClick={from.reload}>
          Try again
        </button>
      </ErrorNote>
      {from.value !== undefined ? <>{children(from.value)}</> : !from.error && <LoadingNote />}
    </>
  );
}

type ListProps<T> = {
  load: (page: { cursor?: string; limit: number }) => Promise<{ items: T[]; next?: string | null }>;
  empty: ComponentChildren;
  /** A command does not read the list again. */
  isSnapshot?: boolean;
  refetchInterval?: number;
  children: (item: T) => ComponentChildren;
};

/** A row with an id keeps its input when a refresh changes it. */
function rowKey(item: unknown): string {
  const { id, investigatorId } = item as { id?: string; investigatorId?: string };
  return id ?? investigatorId ?? JSON.stringify(item);
}

export function PagedList<T>({ load, empty, isSnapshot, refetchInterval, children }: ListProps<T>) {
  const [cursors, setCursors] = useState<string[]>([]);
  const page = useRead(
    [useId(), cursors.at(-1)],
    async (signal) => {
      // A filtered page can be empty without being the last.
      let found = await load({ cursor: cursors.at(-1), limit: 25 });
      while (found.items.length === 0 && found.next && !signal.aborted)
        found = await load({ cursor: found.next, limit: 25 });
      return found;
    },
    { refetchInterval, meta: { isSnapshot } },
  );
  return (
    <Loaded from={page}>
      {({ items, next }) => (
        <>
          {items.length === 0 ? (
            empty && <Empty>{cursors.length > 0 ? 'This is the end of the list.' : empty}</Empty>
          ) : (
            <ul class="list">
              {items.map((item) => (
                <li key={rowKey(item)} class="row">
                  {children(item)}
                </li>
              ))}
            </ul>
          )}
          {(next || cursors.length > 0) && (
            <div class="row">
              <button disabled={cursors.length === 0} onClick={() => setCursors(cursors.slice(0, -1))}>
                Previous
              </button>
              <span class="muted">Page {cursors.length + 1}</span>
              <button disabled={!next || next === cursors.at(-1)} onClick={() => setCursors([...cursors, next!])}>
                Next
              </button>
            </div>
          )}
        </>
      )}
    </Loaded>
  );
}

export function Table({ columns, rows }: { columns: string[]; rows: ComponentChildren[][] }) {
  return (
    <div class="scroll" tabIndex={0}>
      <table class={columns.length > 3 ? 'stacks' : undefined}>
        <thead>
          <tr>
            {columns.map((column) => (
              <th scope="col">{column}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((cells) => (
            <tr>
              {cells.map((cell, index) => (
                <td data-label={columns[index]}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

export function Totals({ values }: { values: Record<string, number | string> }) {
  return (
    <dl class="totals">
      {Object.entries(values).map(([label, n]) => (
        <div>
          <dt>{label}</dt>
          <dd>{n.toLocaleString('en')}</dd>
        </div>
      ))}
    </dl>
  );
}
