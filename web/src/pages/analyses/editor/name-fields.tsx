import { isUpgradePending } from '../../../api/upgrade';
import { Field } from '../../../ui/controls';
import { SETTINGS } from '../definition';
import { withoutPrefix } from '../numbering';

type Props = {
  name: string;
  /** The number with which an imported name begins. It stays in the name, but only the Number field shows it. */
  prefix: string;
  number: string;
  onName: (name: string) => void;
  onNumber: (number: string) => void;
};

export function NameFields({ name, prefix, number, onName, onNumber }: Props) {
  return (
    <>
      <Field label={SETTINGS.name}>
        <input
          required
          value={withoutPrefix(name, prefix)}
          onInput={(event) => onName(prefix + event.currentTarget.value)}
        />
      </Field>
      <div class="analysis-fields">
        <Field label="Number in the paper">
          <input
            autocomplete="off"
            placeholder="Automatic, or such as 1.2"
            disabled={isUpgradePending()}
            value={number}
            onInput={(event) => onNumber(event.currentTarget.value)}
          />
        </Field>
      </div>
    </>
  );
}
