import type { Client } from '@evidenced/client';
import { dateTime } from '../../rules/format';
import { Note } from '../../ui/layout';
import { useAccess } from '../../components/account/access';

const RECENT_MS = 14 * 86_400_000;

/** It cannot be dismissed, or the link's maker could hide it. `onlyRecent` also skips the operator's routine links. */
export function RecoveryNote({ client, onlyRecent }: { client: Client; onlyRecent?: boolean }) {
  const { recoveryLinkAt: at, recoveryLinkBy: by, recoveryLinkByName: name } = useAccess(client).value ?? {};
  if (!at || (onlyRecent && (!by || Date.now() - Date.parse(at) > RECENT_MS))) return null;
  return (
    <Note>
      {by ? (name ?? 'A server administrator') : 'The server’s operator'} made a recovery link for your account on{' '}
      {dateTime(at)}.{by && ' That revoked any personal tokens that you had.'} If you did not ask for it, check where
      you are signed in.
    </Note>
  );
}
