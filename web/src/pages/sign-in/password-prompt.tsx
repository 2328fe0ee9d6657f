import type { Client } from '@evidenced/client';
import { hasPasswords, isSignedInByLink } from '../../api/auth';
import { useAccount } from '../../components/account/use-account';

/** In the header, for an account without a password, and after a link that can replace a forgotten one. */
export function PasswordPrompt({ client }: { client: Client }) {
  const account = useAccount(client).value;
  if (!account || account.needsCurrentPassword || !hasPasswords() || !isSignedInByLink()) return null;
  return (
    <a class="badge warn" href="#/account">
      {account.hasPassword ? 'Choose a new password' : 'Set a password'}
    </a>
  );
}
