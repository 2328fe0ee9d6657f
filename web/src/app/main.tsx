// The entry point: signs in, then shows the page that the URL's fragment names.
import { Client } from '@evidenced/client';
import { QueryClientProvider } from '@tanstack/preact-query';
import { render } from 'preact';
import { useEffect, useErrorBoundary } from 'preact/hooks';
import { Route, Router, Switch, useLocation, useRoute } from 'wouter-preact';
import { loadMe } from '../components/account/user';
import { accessToken, baseUrl, followSignOuts, plainClient, resumeSession } from '../api/auth';
import { setChunks, type Chunks } from '../api/chunks';
import { ProjectShell } from './project';
import { JoinPage, ProjectsPage } from '../pages/projects/projects';
import { RecoveryNote } from '../pages/server/recovery-note';
import { ConfirmAddressPage } from '../pages/sign-in/confirm-address-page';
import { LinkPage } from '../pages/sign-in/link-page';
import { SignInPage } from '../pages/sign-in/sign-in-page';
import { isWorkAtRisk, KEEP_TAB_OPEN, tabStore, workStore } from '../api/storage';
import { useLoad } from '../ui/hooks';
import { ErrorNote, Loaded } from '../ui/layout';
import { useFragmentPath, useFragmentSearch } from '../ui/location';
import { queryClient } from '../api/query';
import { growTextAreas } from '../ui/textarea-size';
import { ignoreRepeats } from '../ui/repeats';
import { openOutbox, pollOutbox, askBeforeClosing } from '../api/commands';
import { fetchFromNewest, hasMetOlderRelease } from '../api/upgrade';
import { Banner } from './banner';
import { managing } from './bundles/lazy';
import { startFirstReads } from './first-reads';
import { Frame } from './frame';
import { OLDER_RELEASE, watchForUpgrade } from './upgrade-note';
import { useSignedOut } from './use-access';
import { useLeaveGuard } from './use-leave-guard';

const AccountPage = managing('AccountPage');
const NewProjectPage = managing('NewProjectPage');
const ServerPage = managing('ServerPage');
const StartPage = managing('StartPage');
const TokensCard = managing('TokensCard');

const SIGNED_OUT = 'You were signed out. Sign in again in another tab.';

async function connect(settings: Promise<Response>) {
  if (!(await resumeSession(settings))) return null;
  startFirstReads(plainClient());
  // The client's storage is keyed by person, and only the server knows the id.
  const me = await loadMe(plainClient());
  const client = new Client({
    baseUrl,
    token: accessToken,
    person: me.id,
    local: workStore,
    own: tabStore,
    fetch: fetchFromNewest,
  });
  followSignOuts(me.id);
  openOutbox(client);
  pollOutbox();
  return { me, client };
}

function App({ settings }: { settings: Promise<Response> }) {
  const session = useLoad(() => connect(settings)),
    [path] = useLocation(),
    [, signInLink] = useRoute('/sign-in/:secret'),
    [crash] = useErrorBoundary();
  const signedOut = useSignedOut();
  useLeaveGuard();
  // Not useWindowEvent: a new path renders this component, which would replace the listener before its turn.
  useEffect(() => {
    const reload = () => (crash || location.hash.includes('?token=')) && location.reload();
    addEventListener('hashchange', reload);
    return () => removeEventListener('hashchange', reload);
  }, [crash]);
  if (signInLink && (session.error || session.value !== undefined))
    return <LinkPage secret={signInLink.secret} signedInAs={signedOut ? undefined : session.value?.me} />;
  if (session.error || session.value === null) return <SignInPage error={session.error} />;
  // As text, the note has no button of its own. The page has the ways to sign in.
  if (signedOut) return <SignInPage error={isWorkAtRisk() ? `${SIGNED_OUT} ${KEEP_TAB_OPEN}` : signedOut.message} />;

  return (
    <Loaded from={session}>
      {(user) =>
        user && (
          <Frame user={user}>
            {crash ? (
              <main>
                <ErrorNote error={hasMetOlderRelease() ? new Error(OLDER_RELEASE) : crash}>
                  <button onClick={() => location.reload()}>Reload</button>
                </ErrorNote>
              </main>
            ) : (
              <Switch>
                <Route path="/projects/:id/*?">
                  {({ id }) => <ProjectShell key={id} client={user.client} account={user.me} id={id} />}
                </Route>
                <Route>
                  <main class="narrow" key={path}>
                    <Banner />
                    <Switch>
                      <Route path="/account">
                        <RecoveryNote client={user.client} />
                        <AccountPage {...user} />
                        <TokensCard client={user.client} />
                      </Route>
                      <Route path="/server">
                        <ServerPage {...user} />
                      </Route>
                      <Route path="/confirm-address/:secret">
                        {({ secret }) => <ConfirmAddressPage client={user.client} secret={secret} />}
                      </Route>
                      <Route path="/new">
                        <NewProjectPage {...user} />
                      </Route>
                      <Route path="/start">
                        <StartPage {...user} />
                      </Route>
                      <Route path="/join/:project/:secret">
                        {(link) => <JoinPage {...user} project={link.project} secret={link.secret} />}
                      </Route>
                      <Route>
                        <RecoveryNote client={user.client} onlyRecent />
                        <ProjectsPage {...user} />
                      </Route>
                    </Switch>
                  </main>
                </Route>
              </Switch>
            )}
          </Frame>
        )
      }
    </Loaded>
  );
}

/** Called by loader.ts, which has requested settings.json together with the scripts. */
export function start(chunks: Chunks, settings: Promise<Response>): void {
  setChunks(chunks);
  ignoreRepeats();
  growTextAreas();
  watchForUpgrade();
  addEventListener('beforeunload', askBeforeClosing);
  render(
    <QueryClientProvider client={queryClient}>
      <Router hook={useFragmentPath} searchHook={useFragmentSearch}>
        <App settings={settings} />
      </Router>
    </QueryClientProvider>,
    document.getElementById('root')!,
  );
}
