import type { Schemas } from '@evidenced/client';
import { count } from '../../rules/format';
import { noAmendmentsOf } from '../../rules/protocol-outline';
import { Note } from '../../ui/layout';
import { Amendment } from './amendment';
import { Statement } from './statement';
import { useEdits } from './use-edits';

export function Amendments({ protocol }: { protocol: Schemas['Protocol'] }) {
  const { statements, amendments, unlistedAmendments, undoneSettings } = protocol;
  const draft = useEdits('amendments');
  const none = noAmendmentsOf(statements);
  return (
    <>
      {amendments.length === 0 && !none.text && (
        <p class="muted">None so far. A change is listed here if it is made after the work that it affects began.</p>
      )}
      {amendments.length === 0 && (
        <Statement statement={none} protocol={protocol} draft={draft}>
          <p>{none.text}</p>
        </Statement>
      )}
      {amendments.length > 0 && statements.noAmendments && (
        <Note tone="warn">
          You stated that the plan was not amended. The manuscript lists these amendments instead.
        </Note>
      )}
      {amendments.length > 0 && (
        <ul class="list">
          {amendments.map((amendment) => (
            <Amendment key={amendment.id} amendment={amendment} />
          ))}
        </ul>
      )}
      {undoneSettings && <p class="muted">{count(undoneSettings, 'setting was', 'settings were')} tried and undone.</p>}
      {unlistedAmendments && <p class="muted">Not shown: {count(unlistedAmendments, 'older amendment')}.</p>}
    </>
  );
}
