import { Field, Form, textOf } from './controls';

type Props = { label: string; name: string; onRename: (request: { name: string }) => Promise<unknown> };

export function RenameForm({ label, name, onRename }: Props) {
  return (
    <Form inline submit="Rename" onSubmit={(data) => onRename({ name: textOf(data, 'name') })}>
      <Field label={label}>
        <input name="name" required defaultValue={name} />
      </Field>
    </Form>
  );
}
