import type { Client, Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { hasMail } from '../../api/auth';
import { Field, Form, textOf } from '../../ui/controls';
import { Card, Note } from '../../ui/layout';
import { throwAsSentence } from '../../components/account/invalid';
import { NewPasswordField, passwordOf } from '../../components/account/password-field';
import { SignInNameField } from '../../components/account/sign-in-name-field';
import { trackedCall } from '../../api/commands';

type Props = { client: Client; account: Schemas['AccountView'] };

export function PasswordCard({ client, account }: Props) {
  const [isSaved, setSaved] = useState(false);
  const replacesForgotten = account.hasPassword && !account.needsCurrentPassword;
  async function save(data: FormData) {
    const request = {
      signInName: textOf(data, 'username'),
      password: passwordOf(data),
      currentPassword: passwordOf(data, 'current'),
    };
    await trackedCall('Set your password', () => client.account.setPassword(request)).catch(throwAsSentence);
    setSaved(true);
  }
  return (
    <Card title="Password">
      {isSaved ? (
        <Note tone="good">Your password is saved. Sign in as “{account.signInName}” on any device.</Note>
      ) : (
        <Form submit={account.hasPassword ? 'Change password' : 'Set password'} onSubmit={save}>
          <p>
            {account.hasPassword
              ? `Changing it signs you out on your other devices${replacesForgotten ? ', and revokes your personal tokens' : ''}.`
              : 'With a password, you can continue your work on any device.'}
          </p>
          <SignInNameField isNew={!account.signInName} value={account.signInName} />
          {account.needsCurrentPassword && (
            <Field
              label="Current password"
              hint={`If you have forgotten it, ${hasMail() && account.address ? 'sign out and request a link by email' : 'ask the person who runs this server for a recovery link'}.`}
            >
              <input name="current" type="password" required autocomplete="current-password" />
            </Field>
          )}
          <NewPasswordField label="New password" />
        </Form>
      )}
    </Card>
  );
}
