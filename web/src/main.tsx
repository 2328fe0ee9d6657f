// The entry point: signs in, then shows the page that the URL's fragment names.
import { Client } from '@evidenced/client';
import { render } from 'preact';
import { useErrorBoundary } from 'preact/hooks';
import { AccountPage, loadMe, SignInPage } from './account';
import { accessToken, consoleUrl, resumeSession } from './auth';
import { ProjectShell } from './project';
import { JoinPage, NewProjectPage, ProjectsPage } from './projects';
import { useLoad, useRedraw, useWindowEvent } from './ui/hooks';
import { ErrorNote, Loaded } from './ui/layout';

async function connect() {
  if (!(await resumeSession())) return null;
  const options = { baseUrl: new URL('..', consoleUrl).href, token: accessToken };
  // The client's storage is keyed by person, and only the server knows the id.
  const me = await loadMe(new Client({ ...options, person: '', channel: null }));
  return { me, client: new Client({ ...options, person: me.id }) };
}

function App() {
  const session = useLoad(connect),
    redraw = useRedraw(),
    [crash] = useErrorBoundary();
  useWindowEvent('hashchange', () => (crash || location.hash.includes('?token=') ? location.reload() : redraw()));
  if (session.error || session.value === null) return <SignInPage error={session.error} />;

  const [, section, project = '', ...route] = location.hash.split('/');
  return (
    <Loaded from={session}>
      {(user) =>
        user && (
          <>
            <header>
              <a class="brand" href="#/">
                <img src="icon.svg" alt="" width={28} height={28} />
                evidenced
              </a>
              <a href="#/account">{user.me.name ?? 'Account'}</a>
            </header>
            {crash ? (
              <main>
                <ErrorNote error={crash}>
                  <button onClick={() => location.reload()}>Reload</button>
                </ErrorNote>
              </main>
            ) : section === 'projects' ? (
              <ProjectShell key={project} client={user.client} id={project} route={route} />
            ) : (
              <main class="narrow" key={location.hash}>
                {section === 'account' ? (
                  <AccountPage {...user} />
                ) : section === 'new' ? (
                  <NewProjectPage {...user} />
                ) : section === 'join' ? (
                  <JoinPage {...user} project={project} secret={route[0] ?? ''} />
                ) : (
                  <ProjectsPage {...user} />
                )}
              </main>
            )}
          </>
        )
      }
    </Loaded>
  );
}

render(<App />, document.getElementById('root')!);
