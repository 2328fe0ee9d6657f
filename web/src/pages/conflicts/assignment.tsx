// Who compares a study's extractions.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Button, Field, Form, textOf } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { Badge } from '../../ui/layout';
import { MemberOptions, nameOf, useMembers } from '../../components/members/members';

const TASK = '/studies/{study}/forms/{form}/task';
const MINUTES_PER_DAY = 24 * 60;

export function Assignment({ task }: { task: Schemas['TaskView'] }) {
  const { api, hasRole } = useProject();
  const members = useMembers();
  const [choosing, setChoosing] = useState(false);
  const ids = { study: task.studyId, form: task.formId };
  const holder = task.claim?.editorId ?? task.assignment?.assigneeId;

  async function assign(data: FormData) {
    const expiresInMinutes = Number(data.get('days')) * MINUTES_PER_DAY;
    await api.post(`${TASK}/assign`, ids, { assigneeId: textOf(data, 'assignee'), expiresInMinutes });
    setChoosing(false);
  }
  const release = () => api.post(`${TASK}/release`, ids, { generation: task.generation });

  return (
    <>
      {holder && (
        <Badge tone="info">
          {task.claim ? 'Started by' : 'Assigned to'} {nameOf(holder, members)}
        </Badge>
      )}
      {hasRole('admin') && (
        <Button kind="quiet" onClick={holder ? release : () => setChoosing(true)}>
          {holder ? 'Release' : 'Assign'}
        </Button>
      )}
      {choosing && (
        <Dialog title="Assign this comparison" onClose={() => setChoosing(false)}>
          <Form submit="Assign it" onSubmit={assign}>
            <Field label="To">
              <select name="assignee" required>
                <MemberOptions roles={['reconciler', 'admin']} />
              </select>
            </Field>
            <Field label="Days to begin" hint="After that, anybody may take it.">
              <input class="short" type="number" name="days" min={1} required defaultValue={7} />
            </Field>
          </Form>
          <form method="dialog">
            <button class="quiet">Cancel</button>
          </form>
        </Dialog>
      )}
    </>
  );
}
