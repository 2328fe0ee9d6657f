import { continueWithCookie, links } from '../../api/auth';
import { Button } from '../../ui/controls';
import { useLoad } from '../../ui/hooks';
import { Card, ErrorNote, Loaded, Note } from '../../ui/layout';
import { deviceLabel } from './device';
import { isUnanswered, sendRepeatably } from './retry';
import { Welcome } from './welcome';

type Props = { secret: string; signedInAs: { id: string; name: string | null } | undefined };

/** Only the button uses the link up, because mail scanners open links too. */
export function LinkPage({ secret, signedInAs }: Props) {
  const account = useLoad(() => links.preview(secret), [secret]);
  async function confirm() {
    await sendRepeatably(secret, (retrySecret) => links.useLink(secret, deviceLabel(), retrySecret));
    await continueWithCookie('#/');
  }
  return (
    <Welcome title="Sign in on this device" lead="Screen, extract and write up a systematic review together.">
      <Card>
        {account.error && isUnanswered(secret) ? (
          <>
            <p>The connection was lost while you were signing in.</p>
            <Button kind="primary" onClick={confirm}>
              Try again
            </Button>
            <a href="#/">Sign in another way</a>
          </>
        ) : account.error ? (
          <ErrorNote error={account.error}>
            <a href="#/">Continue</a>
          </ErrorNote>
        ) : (
          <Loaded from={account}>
            {({ investigatorId, name }) => (
              <>
                <p>Continue only if you asked for this link, or the person who runs this server sent it to you.</p>
                {signedInAs && signedInAs.id !== investigatorId && (
                  <Note>
                    This browser is signed in as {signedInAs.name ?? 'somebody else'}. The link replaces that.
                  </Note>
                )}
                <Button kind="primary" onClick={confirm}>
                  {name ? `Sign in as ${name}` : 'Sign in'}
                </Button>
              </>
            )}
          </Loaded>
        )}
      </Card>
    </Welcome>
  );
}
