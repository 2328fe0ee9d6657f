import { useState } from 'preact/hooks';
import { Button, Field, Form, textOf } from '../../../ui/controls';
import { Dialog } from '../../../ui/dialog';
import { Note } from '../../../ui/layout';
import type { Theme } from './grouping';

type Props = { theme: Theme; onSave: (theme: Theme) => Promise<unknown>; onClose: () => void };

export function ThemeDialog({ theme, onSave, onClose }: Props) {
  // The page reads again while this is open, so `theme` may become a colleague's.
  const [opened] = useState(theme);
  const isOvertaken = theme.name !== opened.name || theme.text !== opened.text;
  const save = (data: FormData) =>
    onSave({ id: theme.id, name: textOf(data, 'name'), text: textOf(data, 'text') || undefined }).then(onClose);
  return (
    <Dialog title="Describe the theme" onClose={onClose}>
      <Form submit={isOvertaken ? 'Replace their text' : 'Save'} onSubmit={save}>
        <Field label="Name">
          <input name="name" required pattern=".*\S.*" maxLength={200} defaultValue={opened.name} />
        </Field>
        <Field
          label="What the studies found"
          hint="The manuscript prints this as you write it, a paragraph for each line."
        >
          <textarea name="text" rows={8} defaultValue={opened.text} />
        </Field>
        {isOvertaken && (
          <Note tone="warn">
            Somebody else has changed this theme. It is now “{theme.name}”: {theme.text ?? 'no text'}
          </Note>
        )}
      </Form>
      <div>
        <Button onClick={onClose}>Cancel</Button>
      </div>
    </Dialog>
  );
}
