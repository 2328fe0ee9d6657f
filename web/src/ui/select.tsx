import { Field } from './controls';

type Props<T> = {
  label: string;
  hint?: string;
  value: T | undefined;
  options: [value: string, label: string][];
  /** The label of an option that stands for no value. */
  none?: string;
  required?: boolean;
  onChange: (value: T | undefined) => void;
};

export function Select<T extends string>({ label, hint, value, options, none, required, onChange }: Props<T>) {
  return (
    <Field label={label} hint={hint}>
      <select
        value={value ?? ''}
        required={required}
        onChange={(event) => onChange((event.currentTarget.value as T) || undefined)}
      >
        {none && <option value="">{none}</option>}
        {options.map(([id, text]) => (
          <option key={id} value={id}>
            {text}
          </option>
        ))}
        {value && !options.some(([id]) => id === value) && <option value={value}>No longer available</option>}
      </select>
    </Field>
  );
}
