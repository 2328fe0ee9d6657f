// A part of a review's scope that its kind leaves open.
import { Field } from '../../ui/controls';

type Props = { name: string; label: string; options: Record<string, string>; stated?: string };

export function ScopeSelect({ name, label, options, stated }: Props) {
  return (
    <Field label={label}>
      <select name={name}>
        {Object.entries(options).map(([value, text]) => (
          <option key={value} value={value} selected={value === stated}>
            {text}
          </option>
        ))}
      </select>
    </Field>
  );
}
