// A part of a review's scope that its kind leaves open.
import { Field } from '../../ui/controls';

type Props = { name: string; label: string; options: Record<string, string> };

export function ScopeSelect({ name, label, options }: Props) {
  return (
    <Field label={label}>
      <select name={name}>
        {Object.entries(options).map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    </Field>
  );
}
