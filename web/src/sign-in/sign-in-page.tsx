import { useLocation } from 'wouter-preact';
import { Failure } from '../api';
import { hasLinks, hasMail, hasProvider, signIn, signInWithToken } from '../auth';
import { Button, Field, Form, textOf } from '../ui/controls';
import { Card, ErrorNote } from '../ui/layout';
import { MailLinkForm } from './mail-link-form';
import { SignUpForm } from './sign-up-form';
import { Welcome } from './welcome';

const LEADS: Record<string, string> = {
  join: 'Sign in to accept your invitation.',
  'confirm-address': 'To confirm your address, open this link in a browser where you are signed in.',
};

export function SignInPage({ error }: { error: unknown }) {
  const [, section = '', project = '', secret = ''] = useLocation()[0].split('/');
  const signsUp = section === 'join' && hasLinks();
  const lead = signsUp ? 'A colleague has asked you to join their review.' : LEADS[section];
  return (
    <Welcome title="Welcome to evidenced" lead={lead ?? 'Screen, extract and reconcile a systematic review together.'}>
      <ErrorNote error={error instanceof Failure ? error.message : error} />
      {signsUp && (
        <Card title="New here?">
          <SignUpForm project={project} secret={secret} />
        </Card>
      )}
      <Card title={signsUp ? 'Already have an account?' : undefined}>
        {signsUp && <p>Sign in first and open the invitation again, so that your reviews stay under one name.</p>}
        {hasProvider() && (
          <Button kind="primary" onClick={signIn}>
            Sign in
          </Button>
        )}
        {hasLinks() && hasMail() && <MailLinkForm />}
        {hasLinks() && (
          <p>
            Signed in on another device? Create a link there, under Account. Otherwise ask the person who runs this
            server for a sign-in link.
          </p>
        )}
        {!hasProvider() && !hasLinks() && (
          <Form submit="Sign in" onSubmit={(data) => signInWithToken(textOf(data, 'token'))}>
            <Field label="Access token" hint="This server has no sign-in provider. Its operator can give you a token.">
              <input name="token" type="password" required autocomplete="off" />
            </Field>
          </Form>
        )}
      </Card>
    </Welcome>
  );
}
