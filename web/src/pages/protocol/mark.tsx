import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { explainStale } from '../../api/failure';
import { markStatus } from '../../rules/protocol-history';
import { Button } from '../../ui/controls';
import { MoreMenu } from '../../ui/more-menu';
import { MarkDialog } from './mark-dialog';
import { useMayEdit } from './use-may-edit';
import { useScreeningHasBegun } from './use-screening-has-begun';

/** What amendments are counted from. The mark is offered until screening has begun, and is in the menu afterwards. */
export function Mark({ protocol }: { protocol: Schemas['Protocol'] }) {
  const { api } = useProject();
  const mayEdit = useMayEdit();
  const hasBegun = useScreeningHasBegun();
  const [isEditing, setEditing] = useState(false);
  const { markVersion = 0, registeredAt } = protocol;
  const edit = (
    <Button onClick={() => setEditing(true)}>{registeredAt ? 'Change the date' : 'Mark as registered'}</Button>
  );
  const withdraw = registeredAt && (
    <Button
      confirm="Withdraw the mark?"
      consequences={['Only amendments that have a reason, and those since a saved version, stay in the paper.']}
      onClick={() => api.post('/protocol/mark/withdraw', {}, { baseVersion: markVersion }).catch(explainStale)}
    >
      Withdraw the mark
    </Button>
  );
  const menu = (
    <MoreMenu of="the registration mark">
      {edit}
      {withdraw}
    </MoreMenu>
  );
  return (
    <div class="row">
      <p class="grow muted">{markStatus(protocol)}</p>
      {mayEdit && (registeredAt || hasBegun ? menu : hasBegun === false && edit)}
      {isEditing && <MarkDialog protocol={protocol} onClose={() => setEditing(false)} />}
    </div>
  );
}
