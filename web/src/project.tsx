// One project: its navigation and routes.
import type { Client, Schemas } from '@evidenced/client';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { DefinitionsPage } from './admin/definitions';
import { DuplicatesPage } from './admin/duplicates';
import { ExportsPage, PrismaPage } from './admin/reports';
import { StagesPage } from './admin/stages';
import { TeamPage } from './admin/team';
import { BulkUpdatePage, ImportPage } from './admin/upload';
import { nullIfMissing, ProjectApi } from './api';
import { inWorkflowOrder, ProjectContext, projectLink, useProject } from './context';
import { ComparePage } from './reconcile/compare';
import { AdjudicatePage, ConflictsPage } from './reconcile/conflicts';
import { ExtractPage } from './review/extract';
import { InboxPage } from './review/inbox';
import { NextPage } from './review/next';
import { ScreenPage } from './review/screen';
import { StudiesPage, StudyPage } from './review/studies';
import { WorkPage } from './review/work';
import { useLoad, type Loading } from './ui/hooks';
import { Badge, Card, Empty, Loaded, Note, Page } from './ui/layout';

const INBOX_POLL_MS = 30_000;
const MENU: { group: string; roles?: Schemas['Role'][]; pages: Record<string, string> }[] = [
  { group: 'Review', pages: { work: 'My work', studies: 'Studies', inbox: 'Inbox' } },
  {
    group: 'Results',
    roles: ['admin', 'reconciler'],
    pages: { conflicts: 'Conflicts', prisma: 'PRISMA', exports: 'Exports' },
  },
  {
    group: 'Manage',
    roles: ['admin'],
    pages: {
      import: 'Import',
      duplicates: 'Duplicates',
      update: 'Bulk update',
      forms: 'Forms and criteria',
      stages: 'Stages',
      team: 'Team',
    },
  },
];
const PARENT_PAGE: Record<string, string> = {
  next: 'work',
  screen: 'work',
  extract: 'work',
  adjudicate: 'conflicts',
  reconcile: 'conflicts',
};

const NotFound = () => (
  <Page title="Not found">
    <Card>
      <Empty>
        This page does not exist, or you have no access to it. <a href="#/">Go to your projects</a>
      </Empty>
    </Card>
  </Page>
);

function Route({ route: [page = 'work', id, study], inbox }: { route: string[]; inbox: Loading<{ unread: number }> }) {
  const { stages, hasRole } = useProject(),
    stage = stages.find((other) => other.id === id);
  if (MENU.some(({ roles, pages }) => page in pages && roles && !hasRole(...roles))) return <NotFound />;
  if (stage && study) {
    if (page === 'screen') return <ScreenPage stage={stage} study={study} />;
    if (page === 'extract') return <ExtractPage stage={stage} study={study} />;
    if (page === 'adjudicate') return <AdjudicatePage stage={stage} study={study} />;
    if (page === 'reconcile') return <ComparePage stage={stage} study={study} />;
  }
  switch (page) {
    case 'work':
      return <WorkPage />;
    case 'next':
      return stage ? <NextPage stage={stage} /> : <NotFound />;
    case 'studies':
      return id ? <StudyPage study={id} /> : <StudiesPage />;
    case 'inbox':
      return <InboxPage inbox={inbox} />;
    case 'conflicts':
      return <ConflictsPage />;
    case 'prisma':
      return <PrismaPage />;
    case 'exports':
      return <ExportsPage />;
    case 'import':
      return <ImportPage />;
    case 'duplicates':
      return <DuplicatesPage />;
    case 'update':
      return <BulkUpdatePage />;
    case 'forms':
      return <DefinitionsPage />;
    case 'stages':
      return <StagesPage />;
    case 'team':
      return <TeamPage />;
    default:
      return <NotFound />;
  }
}

function Workspace({ name, route }: { name: string; route: string[] }) {
  const { api, archived, hasRole, link } = useProject(),
    [menuOpen, setMenuOpen] = useState(false);
  const [page = 'work'] = route,
    current = PARENT_PAGE[page] ?? page;
  // Polled: over HTTP/1.1, an event stream in each of six tabs would use up the browser's connections and block autosaves.
  const inbox = useLoad(() => api.get('/inbox', {}, { limit: 1 }), [current]);
  useLayoutEffect(() => {
    const timer = setInterval(() => document.hidden || inbox.reload(), INBOX_POLL_MS);
    return () => clearInterval(timer);
  }, []);
  return (
    <div class="project">
      <nav class={menuOpen ? 'open' : ''} aria-label="Project">
        <div class="row">
          <strong class="grow">{name}</strong>
          <button aria-expanded={menuOpen} onClick={() => setMenuOpen(!menuOpen)}>
            Menu
          </button>
        </div>
        {MENU.filter(({ roles }) => !roles || hasRole(...roles)).map(({ group, pages }) => (
          <div class="links">
            <small>{group}</small>
            {Object.entries(pages).map(([target, label]) => (
              <a href={link(target)} aria-current={target === current && 'page'} onClick={() => setMenuOpen(false)}>
                {label}
                {target === 'inbox' && Boolean(inbox.value?.unread) && <Badge tone="info">{inbox.value?.unread}</Badge>}
              </a>
            ))}
          </div>
        ))}
      </nav>
      <main key={route.join('/')}>
        {archived && <Note tone="warn">This project is archived. You can read and export it, but not change it.</Note>}
        <Route route={route} inbox={inbox} />
      </main>
    </div>
  );
}

export function ProjectShell({ client, id, route }: { client: Client; id: string; route: string[] }) {
  const api = useMemo(() => new ProjectApi(client, id), [client, id]);
  const loading = useLoad(async () => {
    const view = await api.get('', {}).catch(nullIfMissing);
    return view && { ...view, stages: inWorkflowOrder(await api.all('/stages', {})) };
  });
  if (!loading.value)
    return (
      <main class="narrow">
        <Loaded from={loading}>{NotFound}</Loaded>
      </main>
    );
  const { name, roles, stages, archived = false } = loading.value;
  return (
    <ProjectContext.Provider
      value={{
        api,
        stages,
        archived,
        refresh: loading.reload,
        hasRole: (...wanted) => wanted.some((role) => roles.includes(role)),
        link: (...segments) => projectLink(id, ...segments),
      }}
    >
      <Workspace name={name} route={route} />
    </ProjectContext.Provider>
  );
}
