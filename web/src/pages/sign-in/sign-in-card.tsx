import { hasLinks, hasMail, hasPasswords, hasProvider, signIn, signInWithToken } from '../../api/auth';
import { Button, Field, Form, textOf } from '../../ui/controls';
import { Card } from '../../ui/layout';
import { MailLinkForm } from './mail-link-form';
import { PasswordForm } from './password-form';

/** Every way to sign in that this server has. `next` as in PasswordForm. */
export function SignInCard({ next }: { next?: string }) {
  const byLink = (
    <div class="stack">
      {hasMail() && <MailLinkForm />}
      <p>
        Ask the person who runs this server for a recovery link. If you are signed in on another device, you can also
        create a link there, under Account.
      </p>
      <p>Do not join again with a new invitation: you would count as a second reviewer.</p>
    </div>
  );
  return (
    <Card>
      {hasProvider() && (
        <Button kind="primary" onClick={signIn}>
          Sign in
        </Button>
      )}
      {hasPasswords() && (
        <>
          <PasswordForm submit={hasProvider() ? 'Sign in with a password' : 'Sign in'} next={next} />
          <details>
            <summary>Forgot your password, or never set one?</summary>
            {byLink}
          </details>
        </>
      )}
      {hasLinks() && !hasPasswords() && byLink}
      {!hasProvider() && !hasLinks() && (
        <Form submit="Sign in" onSubmit={(data) => signInWithToken(textOf(data, 'token'))}>
          <Field label="Access token" hint="This server has no sign-in provider. Its operator can give you a token.">
            <input name="token" type="password" required autocomplete="off" />
          </Field>
        </Form>
      )}
    </Card>
  );
}
