import { Field } from '../../ui/controls';

type Props = {
  label: string;
  any: string;
  value?: string;
  options: [string, string][];
  onChange: (value: string) => void;
};

/** Hidden when there is nothing to choose. */
export function FilterSelect({ label, any, value = '', options, onChange }: Props) {
  if (options.length === 0) return null;
  return (
    <Field label={label}>
      <select value={value} onChange={(event) => onChange(event.currentTarget.value)}>
        <option value="">{any}</option>
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
    </Field>
  );
}
