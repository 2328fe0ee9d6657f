import { useState } from 'preact/hooks';
import { Field, Form, textOf } from './controls';

type Props = {
  label: string;
  name: string;
  onRename: (request: { name: string; baseName: string }) => Promise<unknown>;
};

export function RenameForm({ label, name, onRename }: Props) {
  const [baseName, setBaseName] = useState(name);
  async function rename(data: FormData) {
    await onRename({ name: textOf(data, 'name'), baseName });
    setBaseName(textOf(data, 'name'));
  }
  return (
    <Form inline submit="Rename" onSubmit={rename}>
      <Field label={label}>
        <input name="name" required defaultValue={baseName} />
      </Field>
    </Form>
  );
}
