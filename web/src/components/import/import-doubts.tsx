import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { dateTime } from '../../rules/format';
import { Button } from '../../ui/controls';
import { nameOf, useMembers } from '../members/members';

/** What the import of the project assumed. Each open doubt can be confirmed. */
export function ImportDoubts({ doubts }: { doubts: Schemas['ImportDoubt'][] }) {
  const { api, archived } = useProject();
  const members = useMembers();
  return (
    <ul class="list">
      {doubts.map(({ id, text, assumed, proposed, confirmedBy, confirmedAt }) => (
        <li key={id} class="row">
          <div class="grow">
            {text} {assumed && <strong>The import assumed “{assumed}”.</strong>}{' '}
            {proposed && `The file suggests “${proposed}”.`}
          </div>
          {confirmedBy && confirmedAt ? (
            <small>
              Confirmed by {nameOf(confirmedBy, members)}, {dateTime(confirmedAt)}
            </small>
          ) : (
            <Button disabled={archived} onClick={() => api.post('/import-doubts/confirm', {}, { ids: [id] })}>
              Confirm
            </Button>
          )}
        </li>
      ))}
    </ul>
  );
}

export const DOUBT_ADVICE =
  'Confirming changes no number. If a reading is wrong, first correct the analysis or its data, or start again from the file.';
