// A project's pages: their paths, their place in the menu, and who may open them.
import type { Schemas } from '@evidenced/client';
import type { ComponentType } from 'preact';
import { DefinitionsPage } from './admin/definitions';
import { DuplicatesPage } from './admin/duplicates';
import { ExportsPage } from './admin/exports';
import { PrismaPage } from './admin/reports';
import { StagesPage } from './admin/stages';
import { TeamPage } from './admin/team';
import { BulkUpdatePage, ImportPage } from './admin/upload';
import { ComparePage } from './reconcile/compare';
import { AdjudicatePage, ConflictsPage } from './reconcile/conflicts';
import { ExtractPage } from './review/extract';
import { InboxPage } from './review/inbox';
import { NextPage } from './review/next';
import { ScreenPage } from './review/screen';
import { StudiesPage, StudyPage } from './review/studies';
import { WorkPage } from './review/work';

export type PageProps = { stage: Schemas['StageView']; study: string; id: string };

export type PageRoute = {
  /** Below the project. `:stage` must name one of its stages. */
  path: string;
  page: ComponentType<PageProps>;
  /** Its entry in the menu, or else the path of the entry that it belongs to. */
  label?: string;
  parent?: string;
};

export const MENU: { group: string; roles?: Schemas['Role'][]; routes: PageRoute[] }[] = [
  {
    group: 'Review',
    routes: [
      { path: 'work', page: WorkPage, label: 'My work' },
      { path: 'next/:stage', page: NextPage, parent: 'work' },
      { path: 'screen/:stage/:study', page: ScreenPage, parent: 'work' },
      { path: 'extract/:stage/:study', page: ExtractPage, parent: 'work' },
      { path: 'studies', page: StudiesPage, label: 'Studies' },
      { path: 'studies/:study', page: StudyPage, parent: 'studies' },
      { path: 'inbox', page: InboxPage, label: 'Inbox' },
    ],
  },
  {
    group: 'Results',
    roles: ['admin', 'reconciler'],
    routes: [
      { path: 'conflicts', page: ConflictsPage, label: 'Conflicts' },
      { path: 'adjudicate/:stage/:study', page: AdjudicatePage, parent: 'conflicts' },
      { path: 'reconcile/:stage/:study', page: ComparePage, parent: 'conflicts' },
      { path: 'prisma', page: PrismaPage, label: 'PRISMA' },
      { path: 'exports', page: ExportsPage, label: 'Exports' },
    ],
  },
  {
    group: 'Manage',
    roles: ['admin'],
    routes: [
      { path: 'import', page: ImportPage, label: 'Import' },
      { path: 'duplicates', page: DuplicatesPage, label: 'Duplicates' },
      { path: 'update', page: BulkUpdatePage, label: 'Bulk update' },
      { path: 'forms', page: DefinitionsPage, label: 'Forms and criteria' },
      { path: 'stages', page: StagesPage, label: 'Stages' },
      { path: 'team', page: TeamPage, label: 'Team' },
    ],
  },
];
