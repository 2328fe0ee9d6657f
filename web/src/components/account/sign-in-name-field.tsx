import { Field } from '../../ui/controls';

type Props = { isNew?: boolean; value?: string; onInput?: (name: string) => void };

export function SignInNameField({ isNew, value, onInput }: Props) {
  return (
    <Field label="Sign-in name" hint={isNew ? 'For example, your email address.' : undefined}>
      <input
        name="username"
        required
        autocomplete="username"
        autocapitalize="none"
        spellcheck={false}
        defaultValue={value}
        onInput={(event) => onInput?.(event.currentTarget.value)}
      />
    </Field>
  );
}
