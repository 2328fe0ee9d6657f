// One project: its navigation and the page that the URL names.
import type { Client } from '@evidenced/client';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { matchRoute, useLocation, useRouter } from 'wouter-preact';
import { ProjectApi } from '../api/project-api';
import { ProjectContext, projectLink, useProject } from '../api/context';
import { MENU } from './routes';
import { Card, Empty, Loaded, Note, Page } from '../ui/layout';
import { MissingRole } from '../components/members/missing-role';
import { LinkRequestNote } from '../components/account/link-request-note';
import { useLinkRequests } from '../components/account/link-requests';
import { LazyEntries } from '../components/discussion/use-discussion';
import { reviewing } from './bundles/lazy';
import { Banner } from './banner';
import { Menu } from './menu';
import { listedMenu, type PageProps, type PageRoute, type Place } from './menu-model';
import { Places } from './places';
import { JumpTo } from './jump/jump-to';
import { Icon } from '../ui/icon';
import { Into } from '../ui/slot';
import type { User } from '../components/account/user';
import { useProjectRead } from './use-access';
import { useMenuCounts } from './use-menu-counts';
import { useReview } from './use-review';

const NotFound = () => (
  <Page title="Not found">
    <Card>
      <Empty>
        This page does not exist, or you have no access to it. <a href="#/">Go to your projects</a>
      </Empty>
    </Card>
  </Page>
);

const AccessEnded = () => (
  <Page title="No access any more">
    <Card>
      <Empty>
        You are no longer a member of this project, or it was deleted. <a href="#/">Go to your projects</a>
      </Empty>
    </Card>
  </Page>
);

const DiscussionEntries = reviewing('DiscussionEntries');
const PLACES = MENU.flatMap(({ places }) => places);
const ROUTES = PLACES.flatMap((place) => [place, ...(place.below ?? [])].map((route: PageRoute) => ({ route, place })));

/** The first route that the location matches. */
function useMatch(): { route: PageRoute; place: Place; props: PageProps } | null {
  const { stages, link } = useProject();
  const { parser } = useRouter();
  const [path] = useLocation();
  const base = link().slice(1);
  for (const { route, place } of ROUTES) {
    const pattern = `${base}/${route.path}`;
    const [matches, ids] = matchRoute<Record<string, string>>(
      parser,
      pattern,
      path === base ? `${base}/overview` : path,
    );
    if (!matches) continue;
    const stage = stages.find(({ id }) => id === ids['stage']);
    if (ids['stage'] && !stage) return null;
    const instead = stage?.profileId ? undefined : PLACES.find((other) => other.path === route.placeWithoutVotes);
    return { route, place: instead ?? place, props: { ...ids, stage } as PageProps };
  }
  return null;
}

function ProjectPages({ isCurrent }: { isCurrent: boolean }) {
  const { name, archived, link, hasRole } = useProject();
  const [path] = useLocation();
  const match = useMatch();
  const counts = useMenuCounts(match?.place.path);
  const entries = listedMenu(MENU, useReview(), counts, match?.place);
  const entry = entries.find(({ places }) => places.some((place) => place === match?.place));
  const missingRoles = [match?.place.roles, match?.route.roles].find((roles) => roles && !hasRole(...roles));
  const pageKey = match?.route.staysMounted ? match.place.path : path;
  const page = useMemo(() => match && <match.route.page key={pageKey} {...match.props} />, [path, match?.props.stage]);
  return (
    <>
      <Into slot="menu">
        <Menu entries={entries} current={entry} counts={counts} />
      </Into>
      <Into slot="crumbs">
        <Icon name="right" />
        <a class="project-name" href={link()} title={name}>
          {name}
        </a>
        {entry && <Icon name="right" />}
        <b>{entry?.label}</b>
      </Into>
      <Into slot="jump">
        <JumpTo entries={entries} />
      </Into>
      <Into slot="places">
        {match && entry && entry.places.length > 1 && <Places entry={entry} current={match.place} counts={counts} />}
      </Into>
      <main>
        {archived && <Note tone="warn">This project is archived. You can read and export it, but not change it.</Note>}
        <Banner key={`banner ${path}`} />
        <LazyEntries.Provider value={DiscussionEntries}>{!missingRoles && page}</LazyEntries.Provider>
        {isCurrent && match && missingRoles && <MissingRole title={match.place.name} roles={missingRoles} />}
        {isCurrent && !match && <NotFound />}
      </main>
    </>
  );
}

export function ProjectShell({ client, account, id }: { client: Client; account: User['me']; id: string }) {
  const api = useMemo(() => new ProjectApi(client, id), [client, id]);
  const loading = useProjectRead(api);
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
        {loading.isLost ? (
          <AccessEnded />
        ) : (
          <Loaded from={loading}>{() => <Loaded from={requests}>{noAccess}</Loaded>}</Loaded>
        )}
      </main>
    );
  const { name, origin, roles, stages, memberId, blinding, archived = false } = loading.value;
  return (
    <ProjectContext.Provider
      value={{
        api,
        name,
        origin,
        me: memberId ?? account.id,
        myName: account.name,
        stages,
        archived,
        isStrict: blinding === 'strict',
        hasRole: (...wanted) => wanted.some((role) => roles.includes(role)),
        link: (...segments) => projectLink(id, ...segments),
      }}
    >
      <ProjectPages isCurrent={checkedPath === path} />
    </ProjectContext.Provider>
  );
}
