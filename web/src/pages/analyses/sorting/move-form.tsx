import { useId } from 'preact/hooks';
import { Button, Field, Form, textOf } from '../../../ui/controls';
import { NOT_ANALYSED, type Sorting } from './sorting';

type Props = { label: string; sorting: Sorting; onMove: (group: string | null) => unknown };

/** Asks for an existing group, a new one or none. */
export function MoveForm({ label, sorting, onMove }: Props) {
  const list = useId();
  return (
    <div class="row inline move-form">
      <Form inline submit="Put there" onSubmit={(data) => onMove(textOf(data, 'to'))}>
        <Field label={label}>
          <input name="to" list={list} required pattern=".*\S.*" autocomplete="off" placeholder="Choose or type" />
        </Field>
      </Form>
      <datalist id={list}>
        {sorting.interventions.map(({ name }) => (
          <option value={name} />
        ))}
      </datalist>
      <Button onClick={() => onMove(null)}>{NOT_ANALYSED}</Button>
    </div>
  );
}
