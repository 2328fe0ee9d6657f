import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { explainStale } from '../../api/failure';
import { Button, Field, Form, textOf } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';

type Props = { table: Schemas['GradeTableView']; onClose: () => void };

export function TitleDialog({ table: latest, onClose }: Props) {
  const { api } = useProject();
  // The table as it was shown, so that a colleague's change meanwhile is refused once and not replaced unseen.
  const [opened, setOpened] = useState<typeof latest | undefined>(latest);
  const { id, version, definition } = opened ?? latest;
  async function save(data: FormData) {
    const request = { baseVersion: version, definition: { ...definition, title: textOf(data, 'title') || undefined } };
    await api.post('/grade-tables/{table}', { table: id }, request).catch((error: unknown) => {
      setOpened(undefined);
      explainStale(error);
    });
    onClose();
  }
  return (
    <Dialog title="Title of the table" onClose={onClose}>
      <Form submit="Save the title" onSubmit={save}>
        <Field label="Title" hint="Name the people and the setting too. Without a title, the comparison is shown.">
          <input name="title" maxLength={130} defaultValue={definition.title ?? ''} />
        </Field>
      </Form>
      <Button onClick={onClose}>Cancel</Button>
    </Dialog>
  );
}
