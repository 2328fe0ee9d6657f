import type { Client, Schemas } from '@evidenced/client';
import { hasMail, hasPasswords, isSignedInByLink } from '../../api/auth';
import { unconfirmedAddress } from '../../components/account/addresses';
import { useAccount } from '../../components/account/use-account';

function promptOf(account: Schemas['AccountView']): string | undefined {
  if (hasPasswords() && !account.needsCurrentPassword)
    return account.hasPassword ? 'Choose a new password' : 'Set a password';
  return hasMail() && unconfirmedAddress(account) ? 'Confirm email' : undefined;
}

/** In the header: what the account lacks, so that its owner can always get back in. */
export function AccountPrompt({ client }: { client: Client }) {
  const account = useAccount(client).value;
  const prompt = account && isSignedInByLink() && promptOf(account);
  if (!prompt) return null;
  return (
    <a class="badge warn" href="#/account">
      {prompt}
    </a>
  );
}
