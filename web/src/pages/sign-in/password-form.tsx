import { continueWithCookie, links } from '../../api/auth';
import { Field, Form, textOf } from '../../ui/controls';
import { deviceLabel } from './device';
import { passwordOf } from '../../components/account/password-field';
import { SignInNameField } from '../../components/account/sign-in-name-field';

/** `next` is the route to open afterwards; by default the current one. */
export function PasswordForm({ submit, next }: { submit: string; next?: string }) {
  async function signIn(data: FormData) {
    await links.usePassword(textOf(data, 'username'), passwordOf(data), deviceLabel());
    await continueWithCookie(next ?? (location.hash || '#/'));
  }
  return (
    <Form submit={submit} onSubmit={signIn}>
      <SignInNameField />
      <Field label="Password">
        <input name="password" type="password" required autocomplete="current-password" />
      </Field>
    </Form>
  );
}
