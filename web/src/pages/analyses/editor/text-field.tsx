import { Field } from '../../../ui/controls';

type Props = {
  label: string;
  placeholder?: string;
  /** What is wrong with the value. The browser then refuses to submit the form, and shows the field. */
  problem?: string;
  value?: string;
  /** An empty field has no value. */
  onChange: (value: string | undefined) => void;
};

export function TextField({ label, value = '', problem = '', onChange, ...input }: Props) {
  return (
    <Field label={label}>
      <input
        {...input}
        ref={(element) => element?.setCustomValidity(problem)}
        aria-invalid={Boolean(problem)}
        autocomplete="off"
        value={value}
        onInput={(event) => onChange(event.currentTarget.value || undefined)}
      />
      {problem && <span class="error">{problem}</span>}
    </Field>
  );
}
