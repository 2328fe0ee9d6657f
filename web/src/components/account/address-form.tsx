import type { Client, Schemas } from '@evidenced/client';
import { trackedCall } from '../../api/commands';
import { Field, Form, textOf } from '../../ui/controls';
import { Note } from '../../ui/layout';
import { unconfirmedAddress } from './addresses';

type Props = { client: Client; account: Schemas['AccountView'] };

/** Requests the link that confirms an address. */
export function AddressForm({ client, account }: Props) {
  const set = (data: FormData) =>
    trackedCall('Set your email address', () => client.account.setAddress(textOf(data, 'address')));
  return (
    <>
      <Form inline submit="Send a confirmation link" onSubmit={set}>
        <Field label={account.address ? 'New email address' : 'Email address'}>
          <input name="address" type="email" required autocomplete="email" defaultValue={unconfirmedAddress(account)} />
        </Field>
      </Form>
      {account.pendingAddress && (
        <Note>
          {account.pendingAddress} is not confirmed yet. Open the link in a browser where you are signed in. If none
          arrives in a few minutes, check the address, or tell the server’s operator.
        </Note>
      )}
    </>
  );
}
