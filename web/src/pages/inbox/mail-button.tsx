import type { Client } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { accessToken, isSignedInByLink } from '../../api/auth';
import { trackedCall } from '../../api/commands';
import { refreshReads } from '../../api/query';
import { AddressForm } from '../../components/account/address-form';
import { useAccount } from '../../components/account/use-account';
import { useMail } from '../../components/account/use-mail';
import { ok } from '../../api/project-api';
import { Button } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';

/** Turns notices by mail on and off. A built-in account first confirms an address. */
export function MailButton({ client }: { client: Client }) {
  const mail = useMail(client).value;
  const account = useAccount(client).value;
  const [asksAddress, setAsksAddress] = useState(false);
  const setMail = (enabled: boolean) => trackedCall('Change your emails', () => client.notices.setMail(enabled));
  async function enable() {
    if (isSignedInByLink()) {
      // She may have confirmed it in another tab, after this one read the account and got its token.
      const { address } = ok(await client.reads.get('/v1/me/sign-in', {})).value;
      if (!address) return setAsksAddress(true);
      await accessToken(true);
    }
    await setMail(true);
  }
  function close() {
    setAsksAddress(false);
    void refreshReads();
  }
  if (!mail?.available) return null;
  return (
    <>
      <Button onClick={() => (mail.enabled ? setMail(false) : enable())}>
        {mail.enabled ? 'Stop emails' : 'Email me these'}
      </Button>
      {asksAddress && account && (
        <Dialog title="First confirm your address" onClose={close}>
          <p>Open the link in the email, and tick “Also email me the notices in my inbox” there.</p>
          <AddressForm client={client} account={account} />
          <div class="row">
            <Button onClick={close}>Close</Button>
          </div>
        </Dialog>
      )}
    </>
  );
}
