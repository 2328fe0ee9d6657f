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
    const texts = Object.fromEntries([...data.keys()].map((name) => [name, textOf(data, name) || undefined]));
    const request = { baseVersion: version, definition: { ...definition, ...texts } };
    await api.post('/grade-tables/{table}', { table: id }, request).catch((error: unknown) => {
      setOpened(undefined);
      explainStale(error);
    });
    onClose();
  }
  return (
    <Dialog title="Title and wording" onClose={onClose}>
      <Form submit="Save" onSubmit={save}>
        <Field label="Title" hint="Without a title, the comparison is shown.">
          <input name="title" maxLength={130} defaultValue={definition.title ?? ''} />
        </Field>
        <Field label="Population" hint="Who the findings apply to. Without one, the protocol’s is shown.">
          <input name="population" maxLength={130} defaultValue={definition.population ?? ''} />
        </Field>
        <Field label="Setting" hint="Where the studies were done, such as primary care in high-income countries.">
          <input name="setting" maxLength={130} defaultValue={definition.setting ?? ''} />
        </Field>
        {definition.comparatorId && (
          <fieldset class="stack">
            <legend>In a conclusion: “Compared with warfarin, aspirin probably reduces…”</legend>
            <Field label="Comparator in a sentence" hint="Such as “warfarin” or “usual care”.">
              <input name="comparatorPhrase" maxLength={130} defaultValue={definition.comparatorPhrase ?? ''} />
            </Field>
            <Field
              label="Intervention in a sentence"
              hint="In the singular, such as “aspirin” or “treatment with statins”."
            >
              <input name="interventionPhrase" maxLength={130} defaultValue={definition.interventionPhrase ?? ''} />
            </Field>
          </fieldset>
        )}
      </Form>
      <Button onClick={onClose}>Cancel</Button>
    </Dialog>
  );
}
