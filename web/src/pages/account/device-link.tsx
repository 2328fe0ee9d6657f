import type { Client, Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { Button, Field } from '../../ui/controls';
import { dateTime } from '../../rules/format';
import { Note } from '../../ui/layout';
import { trackedCall } from '../../api/commands';

export function DeviceLink({ client }: { client: Client }) {
  const [link, setLink] = useState<Schemas['LinkReceipt'] | null>(null),
    [copied, setCopied] = useState('');
  const create = async () =>
    setLink(
      await trackedCall<Schemas['LinkReceipt']>('Create a sign-in link', () => client.account.createDeviceLink()),
    );
  const revoke = () =>
    trackedCall('Revoke your sign-in link', () => client.account.revokeLinks()).then(() => setLink(null));
  if (!link)
    return (
      <div class="row">
        <Button onClick={create}>Sign in on another device</Button>
      </div>
    );
  return (
    <Note tone="good">
      <div class="row inline grow">
        <Field
          label="Link for your other device"
          hint={`It signs in as you, so give it to nobody else. It works once, until ${dateTime(link.expiresAt)}.`}
        >
          <input readOnly value={link.url} onFocus={(event) => event.currentTarget.select()} />
        </Field>
        <Button onClick={() => navigator.clipboard.writeText(link.url).then(() => setCopied(link.url))}>
          {copied === link.url ? 'Copied' : 'Copy'}
        </Button>
        <Button onClick={revoke}>Revoke</Button>
      </div>
    </Note>
  );
}
