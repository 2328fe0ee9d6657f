import { useId } from 'preact/hooks';
import { count } from '../../../rules/format';
import { Button, Field, Form, textOf } from '../../../ui/controls';
import { putIn, setAside, type Grouping, type Statement } from './grouping';

type Props = {
  grouping: Grouping;
  ticked: Statement[];
  save: (grouping: Grouping) => Promise<unknown>;
  onUntick: () => void;
};

/** Asks for an existing theme, a new one or none. */
export function ThemeToolbar({ grouping, ticked, save, onUntick }: Props) {
  const list = useId();
  const put = (data: FormData) =>
    save(putIn(grouping, ticked, textOf(data, 'theme'), data.has('keeps'), crypto.randomUUID())).then(onUntick);
  return (
    <div class="card row inline toolbar theme-toolbar">
      <Form inline submit="Put there" onSubmit={put}>
        <Field label={`Theme for ${count(ticked.length, 'ticked statement')}`}>
          <input
            name="theme"
            list={list}
            required
            pattern=".*\S.*"
            maxLength={200}
            autocomplete="off"
            placeholder="Choose or type"
          />
        </Field>
        {ticked.some(({ themeIds }) => themeIds.length > 0) && (
          <label class="choice">
            <input type="checkbox" name="keeps" />
            <span>Keep in the present themes too</span>
          </label>
        )}
      </Form>
      <datalist id={list}>
        {grouping.themes.map(({ name }) => (
          <option value={name} />
        ))}
      </datalist>
      <Button onClick={() => save(setAside(grouping, ticked)).then(onUntick)}>Set aside</Button>
      <Button onClick={onUntick}>Untick all</Button>
    </div>
  );
}
