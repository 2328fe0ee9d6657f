// How many reviewers may work on one study's form.
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { Field, Form } from '../../ui/controls';
import { Note } from '../../ui/layout';
import { setCapacity } from './imported-studies';

const MOST_REVIEWERS = 100;

export function ReviewerCap({ stage, form }: { stage: string; form: string }) {
  const { api } = useProject();
  const capacity = useGet('/forms/{form}', { form }).value?.capacity;
  const [saved, setSaved] = useState(false);
  if (!capacity) return null;

  async function save(data: FormData) {
    const { capacity: current } = await api.get('/forms/{form}', { form });
    const cap = Number(data.get('cap'));
    await setCapacity(api, stage, { ...current, cap: cap === current.target ? undefined : cap });
    setSaved(true);
  }

  const cap = capacity.cap || capacity.target;
  return (
    <details>
      <summary>Let more reviewers work on a study</summary>
      <div class="stack">
        <Form submit="Save the limit" onSubmit={save} onInput={() => setSaved(false)}>
          <Field
            label="Most reviewers per study"
            hint="Raise it if forms that no longer count keep other reviewers out. Lowering it can end a colleague’s reservation, but deletes no work."
          >
            <input
              key={cap}
              class="short"
              type="number"
              name="cap"
              required
              min={capacity.target}
              max={MOST_REVIEWERS}
              defaultValue={cap}
            />
          </Field>
        </Form>
        {saved && <Note tone="good">The limit is saved.</Note>}
      </div>
    </details>
  );
}
