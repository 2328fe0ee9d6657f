import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { Choice, Field, Form, textOf } from '../../ui/controls';

type Props = { projects: Map<string, string>; onCreate: (request: Schemas['PersonalTokenRequest']) => Promise<void> };

const requestOf = (data: FormData): Schemas['PersonalTokenRequest'] => ({
  name: textOf(data, 'purpose'),
  projectId: textOf(data, 'project'),
  readOnly: data.has('readOnly'),
  expiresInDays: Number(data.get('days')),
});

export function TokenForm({ projects, onCreate }: Props) {
  const [readOnly, setReadOnly] = useState(true);
  return (
    <Form submit="Create token" onSubmit={(data) => onCreate(requestOf(data))}>
      <Field label="Token name">
        <input name="purpose" required maxLength={80} autocomplete="off" placeholder="R on my laptop" />
      </Field>
      <Field label="Project">
        <select name="project">
          {[...projects].map(([id, name]) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
        </select>
      </Field>
      <Field label="Days until it expires">
        <input name="days" type="number" required min={1} max={365} defaultValue="90" />
      </Field>
      <Choice name="readOnly" checked={readOnly} onChange={() => setReadOnly(!readOnly)}>
        Read-only
      </Choice>
    </Form>
  );
}
