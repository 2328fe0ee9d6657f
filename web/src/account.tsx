import type { AnswerOf, Client, OperationOf } from '@evidenced/client';
import { bodyOf, ok } from './api';
import { hasMail, hasPasswords, isSignedInByLink, providerName, signOut } from './auth';
import { AddressCard } from './sign-in/address-card';
import { PasswordCard } from './sign-in/password-card';
import { SessionsCard } from './sign-in/sessions-card';
import { useAccount } from './sign-in/use-account';
import { isWorkAtRisk } from './ui/storage';
import { Button, Field, Form, textOf } from './ui/controls';
import { useLoad, useNavigate } from './ui/hooks';
import { Card, Loaded, Page } from './ui/layout';

type Me = AnswerOf<OperationOf<'/v1/me', 'get'>>;
export type User = { client: Client; me: Me };

export const loadMe = async (client: Client): Promise<Me> =>
  ok(await client.reads.get('/v1/me', {}, { patienceMs: 15_000 })).value;

/** A name is stored only when its owner submits it. */
export function NameField({ me }: { me: Me }) {
  const name = useLoad(async () => me.name ?? me.suggestedName ?? (await providerName()) ?? '');
  return (
    <Loaded from={name}>
      {(value) => (
        <Field label="Your name" hint="As your colleagues will see it.">
          <input name="person" required autocomplete="name" defaultValue={value} />
        </Field>
      )}
    </Loaded>
  );
}

export async function saveName({ client, me }: User, data: FormData): Promise<void> {
  if (data.has('person')) me.name = bodyOf<Me>(await client.people.setName(textOf(data, 'person'))).name;
}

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
