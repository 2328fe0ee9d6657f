import { useState } from 'preact/hooks';
import { Choice, Field } from '../../ui/controls';

const MIN_CHARACTERS = 15;

/** Not trimmed: spaces are part of a password. */
export const passwordOf = (data: FormData, name = 'password'): string => String(data.get(name) ?? '');

export function NewPasswordField({ label }: { label: string }) {
  const [isShown, setShown] = useState(false);
  return (
    <>
      <Field label={label} hint={`At least ${MIN_CHARACTERS} characters, such as a few words.`}>
        <input
          name="password"
          {...(isShown ? { type: 'text' } : { type: 'password' })} // Preact's types take no union here
          required
          minLength={MIN_CHARACTERS}
          autocomplete="new-password"
          autocapitalize="none"
          spellcheck={false}
        />
      </Field>
      <Choice checked={isShown} onChange={() => setShown(!isShown)}>
        Show what I type
      </Choice>
    </>
  );
}
