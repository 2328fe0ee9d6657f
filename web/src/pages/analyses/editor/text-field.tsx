import { Field } from '../../../ui/controls';

type Props = {
  label: string;
  placeholder?: string;
  /** The id of a datalist. */
  list?: string;
  value?: string;
  /** An empty field has no value. */
  onChange: (value: string | undefined) => void;
};

export function TextField({ label, value = '', onChange, ...input }: Props) {
  return (
    <Field label={label}>
      <input
        {...input}
        autocomplete="off"
        value={value}
        onInput={(event) => onChange(event.currentTarget.value || undefined)}
      />
    </Field>
  );
}
