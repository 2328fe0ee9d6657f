import { Field } from '../../ui/controls';

export function SignInNameField({ isNew, value }: { isNew?: boolean; value?: string }) {
  return (
    <Field label="Sign-in name" hint={isNew ? 'For example, your email address.' : undefined}>
      <input
        name="username"
        required
        autocomplete="username"
        autocapitalize="none"
        spellcheck={false}
        defaultValue={value}
      />
    </Field>
  );
}
