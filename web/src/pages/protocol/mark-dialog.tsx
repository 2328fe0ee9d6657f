import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { explainStale } from '../../api/failure';
import { localMinute, markTime } from '../../rules/protocol-history';
import { Button, Field, Form, textOf } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';

type Props = { protocol: Schemas['Protocol']; onClose: () => void };

/** Sets the mark, or gives it another date. */
export function MarkDialog({ protocol: { markVersion = 0, registeredAt }, onClose }: Props) {
  const { api } = useProject();
  async function save(data: FormData) {
    const request = { baseVersion: markVersion, registeredAt: markTime(textOf(data, 'time'), new Date()) };
    await api.post('/protocol/mark', {}, request).catch(explainStale);
    onClose();
  }
  return (
    <Dialog title={registeredAt ? 'Change the date of the mark' : 'Mark the protocol as registered'} onClose={onClose}>
      <p>The paper will list what differs from the protocol of that time as amendments.</p>
      <Form submit="Save" onSubmit={save}>
        <Field label="Registered as of" hint="When this page matched the protocol that you registered or agreed on">
          <input
            type="datetime-local"
            name="time"
            required
            defaultValue={localMinute(registeredAt ? new Date(registeredAt) : new Date())}
          />
        </Field>
      </Form>
      <Button onClick={onClose}>Cancel</Button>
    </Dialog>
  );
}
