import type { Client, Schemas } from '@evidenced/client';
import { isSignedInByLink } from '../../api/auth';
import { Button } from '../../ui/controls';
import { dateTime } from '../../rules/format';
import { Badge, Card } from '../../ui/layout';
import { DeviceLink } from './device-link';
import { trackedCall } from '../../api/commands';

type Props = { client: Client; account: Schemas['AccountView'] };

export function SessionsCard({ client, account }: Props) {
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
              <Button onClick={() => trackedCall('End a session', () => client.account.endSession(session.id))}>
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
