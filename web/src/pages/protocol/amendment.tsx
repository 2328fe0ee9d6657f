import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { dateTime } from '../../rules/format';
import { REASON } from '../../rules/protocol';
import { TextPassage } from './text-passage';
import { useEdits } from './use-edits';
import { useMayEdit } from './use-may-edit';
import { Wording } from './wording';

export function Amendment({ amendment }: { amendment: Schemas['Amendment'] }) {
  const { api } = useProject();
  const mayEdit = useMayEdit();
  const { id, at, summary, reason, reasonVersion } = amendment;
  const draft = useEdits(`reason ${id}`);
  return (
    <li>
      <p>
        {summary} <small>{dateTime(at)}</small>
      </p>
      <dl class="statements">
        <Wording change={amendment} />
        <div>
          <dt>Reason</dt>
          <dd>
            <TextPassage
              draft={draft}
              fields={[REASON]}
              stored={{ reason }}
              action={reason ? 'Edit the reason' : 'Add a reason'}
              absent={reason || !mayEdit ? undefined : 'gap'}
              onSave={(values) =>
                api.post('/protocol/reasons', {}, { amendmentId: id, baseVersion: reasonVersion, ...values })
              }
            >
              <p class={reason ? 'lines' : 'muted'}>{reason ?? 'Not stated.'}</p>
            </TextPassage>
          </dd>
        </div>
      </dl>
    </li>
  );
}
