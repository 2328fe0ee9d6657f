import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { explainStale } from '../../api/failure';
import { nameOf, useMembers } from '../../components/members/members';
import { count, dateTime } from '../../rules/format';
import { confirmationOf, timelineOf } from '../../rules/protocol-history';
import { Button } from '../../ui/controls';
import { Note } from '../../ui/layout';
import { HistoryChange } from './history-change';
import { useMayEdit } from './use-may-edit';

const FIRST_ENTRIES = 10;

type Props = { protocol: Schemas['Protocol']; history: Schemas['ProtocolHistory'] };

/** Every change and mark, newest first. A confirmation is asked for only beside all of it. */
export function History({ protocol, history }: Props) {
  const { api } = useProject();
  const mayEdit = useMayEdit();
  const members = useMembers();
  const [showsAll, setShowsAll] = useState(false);
  const confirmation = confirmationOf(protocol);
  const entries = timelineOf(history, (id) => nameOf(id, members));
  const shown = showsAll || confirmation ? entries : entries.slice(0, FIRST_ENTRIES);
  const amendmentIds = new Set(protocol.amendments.map(({ id }) => id));
  const confirm = () =>
    api
      .post('/protocol/confirmation', {}, { baseVersion: protocol.markVersion ?? 0, historyStamp: history.stamp })
      .catch(explainStale);
  if (entries.length === 0) return null;
  return (
    <>
      <h3>History</h3>
      {confirmation && (
        <Note tone="warn">
          <p class="grow">{confirmation.question}</p>
          {mayEdit && <Button onClick={confirm}>{confirmation.answer}</Button>}
        </Note>
      )}
      <ul class="protocol-history">
        {shown.map(({ key, at, text, change }) => (
          <li key={key}>
            <time dateTime={at}>{dateTime(at)}</time>
            {change ? (
              <HistoryChange change={change} isAmendment={amendmentIds.has(change.id)} />
            ) : (
              <span class="grow">{text}</span>
            )}
          </li>
        ))}
      </ul>
      {shown.length < entries.length ? (
        <Button kind="quiet" onClick={() => setShowsAll(true)}>
          Show {count(entries.length - shown.length, 'earlier entry', 'earlier entries')}
        </Button>
      ) : (
        history.unlisted && <p class="muted">Not shown: {count(history.unlisted, 'older entry', 'older entries')}.</p>
      )}
    </>
  );
}
