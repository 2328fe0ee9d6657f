import { Field } from '../../ui/controls';

type Props = {
  label: string;
  hint?: string;
  value?: string | number | null;
  kind?: 'decimal' | 'count';
  maxLength?: number;
  required?: boolean;
  onChange: (value: string | undefined) => void;
};

const KINDS = {
  decimal: { inputMode: 'decimal', pattern: '\\d+(\\.\\d+)?', title: 'A number, with a point before any decimals' },
  count: { inputMode: 'numeric', pattern: '\\d{1,9}', title: 'A whole number, without separators' },
} as const;

export function TextField({ label, hint, value, kind, maxLength = 30, required, onChange }: Props) {
  return (
    <Field label={label} hint={hint}>
      <input
        {...(kind && KINDS[kind])}
        maxLength={maxLength}
        required={required}
        value={value ?? ''}
        onInput={(event) => onChange(event.currentTarget.value || undefined)}
      />
    </Field>
  );
}
