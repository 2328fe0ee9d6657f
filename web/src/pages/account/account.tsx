import { NameField, saveName, type User } from '../../components/account/user';
import { hasMail, hasPasswords, isSignedInByLink, signOut } from '../../api/auth';
import { AddressCard } from './address-card';
import { PasswordCard } from './password-card';
import { SessionsCard } from './sessions-card';
import { useAccount } from '../../components/account/use-account';
import { isWorkAtRisk } from '../../api/storage';
import { Button, Form } from '../../ui/controls';
import { askToConfirm } from '../../ui/dialog';
import { useNavigate } from '../../ui/hooks';
import { Card, Loaded, Page } from '../../ui/layout';
import { askBeforeClosing, outbox, transfers, trackedCall } from '../../api/commands';
import { count } from '../../rules/format';

const LOCK_OUT = 'To get back in, you will need a new link from the person who runs this server.';

export function AccountPage(user: User) {
  const navigate = useNavigate(),
    account = useAccount(user.client);
  const isLastWayIn =
    isSignedInByLink() &&
    account.value?.sessions.length === 1 &&
    !(hasMail() && account.value.address) &&
    !(hasPasswords() && account.value.hasPassword);
  const erase = () =>
    trackedCall('Erase your name', () => user.client.people.erase(user.me.id), { refresh: false }).then(() =>
      location.reload(),
    );
  async function leave() {
    const unsent =
      outbox.list().filter(({ state }) => state === 'waiting' || state === 'unconfirmed').length + transfers.size;
    const warnings = [
      unsent > 0 &&
        `The server has not confirmed ${count(unsent, 'step')} of yours. Nothing is sent while you are signed out.`,
      isWorkAtRisk() && 'Changes that only this tab has will be lost.',
      isLastWayIn && `This is your only signed-in browser. ${LOCK_OUT}`,
    ].filter(Boolean);
    if (warnings.length > 0 && !(await askToConfirm(`${warnings.join(' ')} Sign out?`, 'Sign out'))) return;
    removeEventListener('beforeunload', askBeforeClosing);
    await signOut(user.me.id).catch((error: unknown) => {
      addEventListener('beforeunload', askBeforeClosing);
      throw error;
    });
  }
  return (
    <Page title="Account" actions={<Button onClick={leave}>Sign out</Button>}>
      <Card>
        <Form inline submit="Save" onSubmit={(data) => saveName(user, data).then(() => navigate('#/'))}>
          <NameField me={user.me} />
        </Form>
      </Card>
      <Loaded from={account}>
        {(value) =>
          value && (
            <>
              {isSignedInByLink() && hasPasswords() && <PasswordCard client={user.client} account={value} />}
              {value.sessions.length > 0 && <SessionsCard client={user.client} account={value} />}
              {isSignedInByLink() && hasMail() && <AddressCard client={user.client} account={value} />}
            </>
          )
        }
      </Loaded>
      <Card title="Personal data">
        <p>
          Erasing removes your name, email address and password. Your votes and answers stay, under your id. It does not
          change text that somebody typed: if a note, a reason or a saved version of a review names you, your name stays
          there.
        </p>
        <details>
          <summary>The person who runs this server may ask for that id</summary>
          <code>{user.me.id}</code>
        </details>
        <div class="row">
          <Button
            confirm={`Erase your name and email address?${isSignedInByLink() ? ` This signs you out everywhere. ${LOCK_OUT}` : ''}`}
            onClick={erase}
          >
            Erase my name and address
          </Button>
        </div>
      </Card>
    </Page>
  );
}
