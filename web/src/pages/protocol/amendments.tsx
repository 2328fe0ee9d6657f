import type { Schemas } from '@evidenced/client';
import { useGet } from '../../api/query';
import { count } from '../../rules/format';
import { noAmendmentsOf } from '../../rules/protocol-outline';
import { Loaded, Note } from '../../ui/layout';
import { Amendment } from './amendment';
import { History } from './history';
import { Mark } from './mark';
import { Statement } from './statement';
import { useEdits } from './use-edits';

export function Amendments({ protocol }: { protocol: Schemas['Protocol'] }) {
  const { statements, amendments, unlistedAmendments } = protocol;
  const draft = useEdits('amendments');
  const history = useGet('/protocol/history', {});
  const none = noAmendmentsOf(statements);
  return (
    <>
      <Mark protocol={protocol} />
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
      {unlistedAmendments && <p class="muted">Not shown: {count(unlistedAmendments, 'older amendment')}.</p>}
      <Loaded from={history}>{(loaded) => <History protocol={protocol} history={loaded} />}</Loaded>
    </>
  );
}
