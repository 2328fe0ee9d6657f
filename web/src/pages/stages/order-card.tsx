import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Field, Form, textOf } from '../../ui/controls';
import { Card } from '../../ui/layout';

/** The order of screening, on a stage's page. */
export function OrderCard({ stage }: { stage: Schemas['StageView'] }) {
  const { api, link } = useProject();
  if (!stage.profileId) return null;

  async function save(data: FormData) {
    const order = textOf(data, 'order') as Schemas['ScreeningOrder'];
    const request = { baseVersion: stage.settingsVersion, order };
    const { id } = await api.post('/stages/{stage}/settings', { stage: stage.id }, request);
    await api.succeeded(id);
  }

  return (
    <Card title="Order of screening">
      {stage.screeningClosed ? (
        <p>Screening is closed, and the studies without a vote are set aside.</p>
      ) : (
        stage.status !== 'Completed' && (
          <Form submit="Save the order" onSubmit={save}>
            <Field
              label="Which studies come first"
              hint="With likely inclusions first, the order learns from the votes, and a test shows when you can stop. The order can hint at a colleague’s vote."
            >
              <select name="order">
                <option value="random">Random order</option>
                <option value="priority" selected={stage.order === 'priority'}>
                  Likely inclusions first
                </option>
              </select>
            </Field>
          </Form>
        )
      )}
      {stage.order === 'priority' && <a href={link('stopping', stage.id)}>Inclusions found, and when to stop</a>}
    </Card>
  );
}
