// One project: its navigation and the page that the URL names.
import type { Client } from '@evidenced/client';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { matchRoute, useLocation, useRouter } from 'wouter-preact';
import { nullIfMissing, ProjectApi } from '../api/project-api';
import { inWorkflowOrder, ProjectContext, projectLink, useProject } from '../api/context';
import { useInbox } from '../pages/inbox/inbox';
import { MENU, type PageProps, type PageRoute } from './routes';
import { Badge, Card, Empty, Loaded, Note, Page } from '../ui/layout';
import { useWindowEvent } from '../ui/hooks';
import { useRead } from '../api/query';
import { MissingRole } from '../components/members/missing-role';
import { LinkRequestNote } from '../components/account/link-request-note';
import { useLinkRequests } from '../components/account/link-requests';
import { Banner } from './banner';
import { GuideLink } from './guide-link';

const NotFound = () => (
  <Page title="Not found">
    <Card>
      <Empty>
        This page does not exist, or you have no access to it. <a href="#/">Go to your projects</a>
      </Empty>
    </Card>
  </Page>
);

/** The first of `routes` that the location matches. */
function useMatch(routes: PageRoute[]): { route: PageRoute; props: PageProps } | null {
  const { stages, link } = useProject();
  const { parser } = useRouter();
  const [path] = useLocation();
  const base = link().slice(1);
  for (const route of routes) {
    const pattern = `${base}/${route.path}`;
    const [matches, ids] = matchRoute<Record<string, string>>(
      parser,
      pattern,
      path === base ? `${base}/overview` : path,
    );
    if (!matches) continue;
    const stage = stages.find(({ id }) => id === ids['stage']);
    return ids['stage'] && !stage ? null : { route, props: { ...ids, stage } as PageProps };
  }
  return null;
}

function Workspace({ name, isCurrent }: { name: string; isCurrent: boolean }) {
  const { archived, hasRole, link } = useProject();
  const [menuOpen, setMenuOpen] = useState(false);
  const [path] = useLocation();
  const isAllowed = ({ roles }: Pick<PageRoute, 'roles'>) => !roles || hasRole(...roles);
  const menu = MENU.filter(isAllowed).map(({ group, routes }) => ({ group, routes: routes.filter(isAllowed) }));
  const allowed = menu.flatMap(({ routes }) => routes);
  const match = useMatch(MENU.flatMap(({ routes }) => routes));
  const section = match && MENU.find(({ routes }) => routes.includes(match.route));
  const missingRoles = [section, match?.route].find((each) => each && !isAllowed(each))?.roles;
  const hasVotes = match?.props.stage?.profileId;
  const current = (!hasVotes && match?.route.parentWithoutVotes) || (match?.route.parent ?? match?.route.path);
  const tabs = match?.route.tab ? allowed.filter((route) => route.tab && (route.parent ?? route.path) === current) : [];
  const inbox = useInbox();
  useEffect(() => void inbox.reload(), [current]);
  const nav = useRef<HTMLElement>(null);
  useWindowEvent('keydown', ({ key }) => {
    if (!menuOpen || key !== 'Escape') return;
    setMenuOpen(false);
    nav.current!.querySelector('button')!.focus();
  });
  // Not at pointerdown: on a phone the page moves up when the menu closes, and the click would miss.
  useWindowEvent('click', ({ target }) => nav.current!.contains(target as Node) || setMenuOpen(false));
  return (
    <div class="project">
      <nav ref={nav} class={menuOpen ? 'open' : ''} aria-label="Project">
        <div class="row">
          <strong class="grow" title={name}>
            {name}
          </strong>
          <button aria-expanded={menuOpen} onClick={() => setMenuOpen(!menuOpen)}>
            Menu
          </button>
        </div>
        {menu.map(({ group, routes }) => (
          <div class="links">
            {group && <small>{group}</small>}
            {routes.map(
              ({ path: target, label }) =>
                label && (
                  <a href={link(target)} aria-current={target === current && 'page'} onClick={() => setMenuOpen(false)}>
                    {label}
                    {target === 'inbox' && Boolean(inbox.value?.unread) && (
                      <Badge tone="info">{inbox.value?.unread}</Badge>
                    )}
                  </a>
                ),
            )}
          </div>
        ))}
        <div class="links">
          <GuideLink>Help for this page</GuideLink>
        </div>
      </nav>
      <main key={path}>
        {archived && <Note tone="warn">This project is archived. You can read and export it, but not change it.</Note>}
        {tabs.length > 1 && (
          <div class="tabs" role="group" aria-label="Related pages">
            {tabs.map((route) => (
              <a href={link(route.path)} aria-current={route === match?.route && 'page'}>
                {route.tab}
              </a>
            ))}
          </div>
        )}
        <Banner />
        {match && !missingRoles && <match.route.page {...match.props} />}
        {isCurrent && match && missingRoles && (
          <MissingRole title={match.route.label ?? match.route.tab ?? 'Another role is needed'} roles={missingRoles} />
        )}
        {isCurrent && !match && <NotFound />}
      </main>
    </div>
  );
}

async function readProject(api: ProjectApi) {
  const view = await api.get('', {}).catch(nullIfMissing);
  return view && { ...view, stages: inWorkflowOrder(await api.all('/stages', {})) };
}

export function ProjectShell({ client, account, id }: { client: Client; account: string; id: string }) {
  const api = useMemo(() => new ProjectApi(client, id), [client, id]);
  const loading = useRead(['project'], () => readProject(api), { project: id });
  // A colleague may have added the stage that a link names, or changed the user's roles.
  const [path] = useLocation();
  const [checkedPath, setCheckedPath] = useState<string>();
  useEffect(() => void loading.reload().then(() => setCheckedPath(path)), [path]);
  const requests = useLinkRequests(client, 'me', { enabled: loading.value === null });
  const own = requests.value?.filter(({ projectId }) => projectId === id) ?? [];
  const noAccess = () =>
    own.length === 0 ? (
      <NotFound />
    ) : (
      <Page title="No access yet">
        {own.map((one) => (
          <LinkRequestNote key={one.invitationId} request={one} />
        ))}
      </Page>
    );
  if (!loading.value)
    return (
      <main class="narrow">
        {(loading.value === null || Boolean(loading.error)) && <Banner />}
        <Loaded from={loading}>{() => <Loaded from={requests}>{noAccess}</Loaded>}</Loaded>
      </main>
    );
  const { name, roles, stages, memberId, blinding, archived = false } = loading.value;
  return (
    <ProjectContext.Provider
      value={{
        api,
        me: memberId ?? account,
        stages,
        archived,
        isStrict: blinding === 'strict',
        hasRole: (...wanted) => wanted.some((role) => roles.includes(role)),
        link: (...segments) => projectLink(id, ...segments),
      }}
    >
      <Workspace name={name} isCurrent={checkedPath === path} />
    </ProjectContext.Provider>
  );
}
