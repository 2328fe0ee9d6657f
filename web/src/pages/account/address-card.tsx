import type { Client, Schemas } from '@evidenced/client';
import { Button, Field, Form, textOf } from '../../ui/controls';
import { Card, Note } from '../../ui/layout';
import { trackedCall } from '../../api/commands';

type Props = { client: Client; account: Schemas['AccountView'] };

export function AddressCard({ client, account: { address, pendingAddress } }: Props) {
  const set = (data: FormData) =>
    trackedCall('Set your email address', () => client.account.setAddress(textOf(data, 'address')));
  const remove = () => trackedCall('Remove your email address', () => client.account.removeAddress());
  return (
    <Card title="Signing in by email">
      {address ? (
        <div class="row">
          <p class="grow">Sign-in links go to {address}.</p>
          <Button onClick={remove}>Remove</Button>
        </div>
      ) : (
        <p>Confirm an address, and you can get back in after signing out or losing this device.</p>
      )}
      <Form inline submit="Send a confirmation link" onSubmit={set}>
        <Field label={address ? 'New email address' : 'Email address'}>
          <input name="address" type="email" required autocomplete="email" />
        </Field>
      </Form>
      {pendingAddress && (
        <Note>
          {pendingAddress} is not confirmed yet. Open the link in a browser where you are signed in. If none arrives in
          a few minutes, check the address, or tell the server’s operator.
        </Note>
      )}
    </Card>
  );
}
