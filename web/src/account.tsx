import type { AnswerOf, Client, OperationOf } from '@evidenced/client';
import { bodyOf, Failure, ok } from './api';
import { hasProvider, providerName, signIn, signInWithToken, signOut } from './auth';
import { Button, Field, Form, textOf } from './ui/controls';
import { useLoad, useNavigate } from './ui/hooks';
import { Card, ErrorNote, Loaded, Page } from './ui/layout';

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

export function SignInPage({ error }: { error: unknown }) {
  const invited = location.hash.startsWith('#/join/');
  return (
    <main class="welcome">
      <img src="icon.svg" alt="" width={52} height={52} />
      <Page
        title="Welcome to evidenced"
        lead={
          invited ? 'Sign in to accept your invitation.' : 'Screen, extract and reconcile a systematic review together.'
        }
      >
        <Card>
          <ErrorNote error={error instanceof Failure ? error.message : error} />
          {hasProvider() ? (
            <Button kind="primary" onClick={signIn}>
              Sign in
            </Button>
          ) : (
            <Form submit="Sign in" onSubmit={(data) => signInWithToken(textOf(data, 'token'))}>
              <Field
                label="Access token"
                hint="This server has no sign-in provider. Its operator can give you a token."
              >
                <input name="token" type="password" required autocomplete="off" />
              </Field>
            </Form>
          )}
        </Card>
      </Page>
    </main>
  );
}

export function AccountPage(user: User) {
  const navigate = useNavigate();
  const erase = () =>
    user.client.people
      .erase(user.me.id)
      .then(bodyOf)
      .then(() => location.reload());
  return (
    <Page
      title="Account"
      lead={
        <>
          Your id is <code>{user.me.id}</code>
        </>
      }
      actions={<Button onClick={signOut}>Sign out</Button>}
    >
      <Card>
        <Form inline submit="Save" onSubmit={(data) => saveName(user, data).then(() => navigate('#/'))}>
          <NameField me={user.me} />
        </Form>
      </Card>
      <Card title="Personal data">
        <p>Erasing removes your name and email address. Your votes and answers stay, under your id.</p>
        <div class="row">
          <Button confirm="Erase your name and email address?" onClick={erase}>
            Erase my name and address
          </Button>
        </div>
      </Card>
    </Page>
  );
}
