import type { Client, Schemas } from '@evidenced/client';
import { trackedCall } from '../../api/commands';
import { AddressForm } from '../../components/account/address-form';
import { Button } from '../../ui/controls';
import { Card } from '../../ui/layout';

type Props = { client: Client; account: Schemas['AccountView'] };

export function AddressCard({ client, account }: Props) {
  const remove = () => trackedCall('Remove your email address', () => client.account.removeAddress());
  return (
    <Card title="Signing in by email">
      {account.address ? (
        <div class="row">
          <p class="grow">Sign-in links go to {account.address}.</p>
          <Button onClick={remove}>Remove</Button>
        </div>
      ) : (
        <p>Confirm an address, and you can get back in after signing out or losing this device.</p>
      )}
      <AddressForm client={client} account={account} />
    </Card>
  );
}
