import type { TextField } from '../../rules/protocol';
import { Choice, Field } from '../../ui/controls';

type Props = { field: TextField; value: string | boolean; onChange: (value: string | boolean) => void };

/** Today's date here, as 2026-03-01. */
const today = () => new Date().toLocaleDateString('sv');

export function TextInput({ field: { kind, label, hint, options = {} }, value, onChange }: Props) {
  if (kind === 'flag')
    return (
      <Choice checked={Boolean(value)} onChange={() => onChange(!value)}>
        {label}
      </Choice>
    );
  const input = {
    value: String(value),
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => onChange(currentTarget.value),
  };
  return (
    <Field label={label} hint={hint}>
      {kind === 'line' && <input {...input} />}
      {kind === 'date' && <input type="date" min="1900-01-01" max={today()} {...input} />}
      {kind === 'text' && <textarea rows={2} {...input} />}
      {kind === 'strategy' && <textarea rows={6} class="strategy" spellcheck={false} {...input} />}
      {kind === 'choice' && (
        <select {...input}>
          {Object.entries(options).map(([option, text]) => (
            <option value={option}>{text}</option>
          ))}
        </select>
      )}
    </Field>
  );
}
