import type { Client } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { accessToken } from '../../api/auth';
import { Choice, Form } from '../../ui/controls';
import { useNavigate } from '../../ui/hooks';
import { Card, Page } from '../../ui/layout';
import { trackedCall } from '../../api/commands';

export function ConfirmAddressPage({ client, secret }: { client: Client; secret: string }) {
  const navigate = useNavigate();
  const [wantsNotices, setWantsNotices] = useState(false);
  async function confirm() {
    await trackedCall('Confirm your address', () => client.account.confirmAddress(secret));
    await accessToken(true); // the new token has the address, which notices by mail need
    if (wantsNotices) await trackedCall('Change your emails', () => client.notices.setMail(true));
    navigate('#/account', 'replace');
  }
  return (
    <Page title="Confirm your address" lead="Anyone who reads mail to this address will be able to sign in as you.">
      <Card>
        <Form submit="Confirm" onSubmit={confirm}>
          <Choice checked={wantsNotices} onChange={() => setWantsNotices(!wantsNotices)}>
            Also email me the notices in my inbox
          </Choice>
        </Form>
      </Card>
    </Page>
  );
}
