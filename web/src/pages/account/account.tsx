import { NameField, saveName, type User } from '../../components/account/user';
import { bodyOf } from '../../api/project-api';
import { hasMail, hasPasswords, isSignedInByLink, signOut } from '../../api/auth';
import { AddressCard } from './address-card';
import { PasswordCard } from './password-card';
import { SessionsCard } from './sessions-card';
import { useAccount } from '../../components/account/use-account';
import { isWorkAtRisk } from '../../api/storage';
import { Button, Form } from '../../ui/controls';
import { useNavigate } from '../../ui/hooks';
import { Card, Loaded, Page } from '../../ui/layout';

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
    user.client.people
      .erase(user.me.id)
      .then(bodyOf)
      .then(() => location.reload());
  const warnings = [
    isWorkAtRisk() && 'Changes that only this tab has will be lost.',
    isLastWayIn && `This is your only signed-in browser. ${LOCK_OUT}`,
  ].filter(Boolean);
  return (
    <Page
      title="Account"
      actions={
        <Button confirm={warnings.length > 0 ? `${warnings.join(' ')} Sign out?` : undefined} onClick={signOut}>
          Sign out
        </Button>
      }
    >
      <Card>
        <Form inline submit="Save" onSubmit={(data) => saveName(user, data).then(() => navigate('#/'))}>
          <NameField me={user.me} />
        </Form>
      </Card>
      <Loaded from={account}>
        {(value) =>
          value && (
            <>
              {isSignedInByLink() && hasPasswords() && (
                <PasswordCard client={user.client} account={value} reload={account.reload} />
              )}
              {value.sessions.length > 0 && (
                <SessionsCard client={user.client} account={value} reload={account.reload} />
              )}
              {isSignedInByLink() && hasMail() && (
                <AddressCard client={user.client} account={value} reload={account.reload} />
              )}
            </>
          )
        }
      </Loaded>
      <Card title="Personal data">
        <p>Erasing removes your name, email address and password. Your votes and answers stay, under your id.</p>
        <small>
          The person who runs this server may ask for that id: <code>{user.me.id}</code>
        </small>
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
