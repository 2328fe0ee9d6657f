import type { Client, Schemas } from '@evidenced/client';
import { bodyOf } from '../../api/project-api';
import { isSignedInByLink } from '../../api/auth';
import { Button } from '../../ui/controls';
import { dateTime } from '../../rules/format';
import { Badge, Card } from '../../ui/layout';
import { DeviceLink } from './device-link';

type Props = { client: Client; account: Schemas['AccountView']; reload: () => Promise<void> };

export function SessionsCard({ client, account, reload }: Props) {
  return (
    <Card title="Where you are signed in">
      <ul class="list">
        {account.sessions.map((session) => (
          <li class="row" key={session.id}>
            <div class="grow">
              <p>{session.device ?? 'A browser'}</p>
              <small>
                Signed in {dateTime(session.createdAt)}, last used{' '}
                {new Date(session.usedAt).toLocaleDateString('en', { dateStyle: 'medium' })}
              </small>
            </div>
            {session.current ? (
              <Badge tone="good">This browser</Badge>
            ) : (
              <Button onClick={() => client.account.endSession(session.id).then(bodyOf).then(reload)}>
                End session
              </Button>
            )}
          </li>
        ))}
      </ul>
      {isSignedInByLink() && <DeviceLink client={client} />}
    </Card>
  );
}
