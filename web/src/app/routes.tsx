// A project's pages: their paths, their place in the menu, and who may open them. rules/guide.ts has their help.
import type { Schemas } from '@evidenced/client';
import type { ComponentType } from 'preact';
import { DefinitionsPage } from '../pages/forms/definitions';
import { DuplicatesPage } from '../pages/duplicates/duplicates';
import { ManuscriptPage } from '../pages/manuscript/manuscript-page';
import { ExportsPage } from '../pages/exports/exports';
import { AnalysesPage } from '../pages/analyses/analyses-page';
import { AnalysisEditorPage } from '../pages/analyses/editor/editor-page';
import { ProposalsPage } from '../pages/analyses/proposals/proposals-page';
import { ArmSortingPage, OutcomeSortingPage, TimeSortingPage } from '../pages/analyses/sorting/sorting-page';
import { SourcesPage } from '../pages/analyses/sources/sources-page';
import { FindingsPage } from '../pages/findings/findings-page';
import { ProtocolPage } from '../pages/protocol/protocol-page';
import { ChecksPage } from '../pages/checks/checks-page';
import { RetractionsPage } from '../pages/checks/retractions-page';
import { PrismaPage } from '../pages/prisma/reports';
import { StagesPage } from '../pages/stages/stages';
import { TeamPage } from '../pages/team/team';
import { BulkUpdatePage, ImportPage } from '../pages/import/upload';
import { AuditPage } from '../pages/settings/audit-page';
import { BuilderPage } from '../pages/forms/builder-page';
import { FullTextsPage } from '../pages/full-texts/full-texts-page';
import { AgreementPage } from '../pages/conflicts/agreement';
import { ChangeRequestsPage } from '../pages/inbox/change-requests';
import { MoveInPage } from '../pages/import/move-in';
import { MoveInStagePage } from '../pages/import/move-in-stage';
import { NewStagePage } from '../pages/stages/new-stage';
import { PrismaStepsPage } from '../pages/prisma/prisma-steps';
import { SettingsPage } from '../pages/settings/project-settings';
import { QueriesPage } from '../pages/inbox/queries';
import { RaiseQueryPage } from '../pages/inbox/raise-query';
import { RequestChangePage } from '../pages/inbox/request-change';
import { RetrievalPage } from '../pages/prisma/retrieval';
import { LinkSuggestionsPage } from '../pages/prisma/suggestions-page';
import { StagePage } from '../pages/stages/stage-page';
import { StoppingPage } from '../pages/stages/stopping-page';
import { ComparePage } from '../pages/conflicts/compare';
import { AdjudicatePage, ConflictsPage } from '../pages/conflicts/conflicts';
import { ExtractPage } from '../pages/extraction/extract';
import { InboxPage } from '../pages/inbox/inbox';
import { NextPage } from '../pages/screening/next';
import { ScreenPage } from '../pages/screening/screen';
import { OverviewPage } from '../pages/overview/overview-page';
import { ExtractionPage, ScreeningPage } from '../pages/overview/work-page';
import { ScreenListPage } from '../pages/screening/list-page';
import { MyVotesPage } from '../pages/screening/my-votes';
import { IncludedPage, StudiesPage } from '../pages/studies/studies-page';
import { StudyPage } from '../pages/studies/study-page';
import { ChangesPage } from '../pages/versions/changes/changes-page';
import { CorrectionPage } from '../pages/versions/changes/correction-page';
import { SaveVersionPage } from '../pages/versions/save-page';
import { VersionPage } from '../pages/versions/version-page';
import { VersionsPage } from '../pages/versions/versions-page';

export type PageProps = { stage: Schemas['StageView']; study: string; id: string };

export type PageRoute = {
  /** Below the project. `:stage` must name one of its stages. */
  path: string;
  page: ComponentType<PageProps>;
  /** Its entry in the menu, or else the path of the entry that it belongs to. */
  label?: string;
  parent?: string;
  /** Replaces `parent` in a stage that only has a form. */
  parentWithoutVotes?: string;
  /** Its tab above the pages of its menu entry. */
  tab?: string;
  /** Narrows the roles of its group. */
  roles?: Schemas['Role'][];
};

const ADMIN: Schemas['Role'][] = ['admin'];
const UNBLINDED: Schemas['Role'][] = ['admin', 'reconciler'];

/** In the order of the overview's steps. */
export const MENU: { group?: string; roles?: Schemas['Role'][]; routes: PageRoute[] }[] = [
  {
    routes: [
      { path: 'overview', page: OverviewPage, label: 'Overview' },
      { path: 'work', page: OverviewPage, parent: 'overview' }, // in bookmarks
      { path: 'studies', page: StudiesPage, label: 'Studies', tab: 'All studies' },
      { path: 'included', page: IncludedPage, parent: 'studies', tab: 'Included', roles: UNBLINDED },
      { path: 'studies/:study', page: StudyPage, parent: 'studies' },
      { path: 'screen-list/:stage', page: ScreenListPage, parent: 'studies' },
      { path: 'inbox', page: InboxPage, label: 'Inbox', tab: 'Notices' },
      { path: 'queries', page: QueriesPage, parent: 'inbox', tab: 'Queries' },
      { path: 'queries/:stage/:study', page: RaiseQueryPage, parent: 'inbox' },
      { path: 'changes', page: ChangeRequestsPage, parent: 'inbox', tab: 'Change requests' },
      { path: 'changes/:stage/:study', page: RequestChangePage, parent: 'inbox' },
    ],
  },
  {
    group: 'Review',
    routes: [
      { path: 'protocol', page: ProtocolPage, label: 'Protocol' },
      { path: 'import', page: ImportPage, label: 'Import', tab: 'Search results', roles: ADMIN },
      { path: 'move-in', page: MoveInPage, parent: 'import', tab: 'Move in', roles: ADMIN },
      { path: 'move-in/:stage', page: MoveInStagePage, parent: 'import', roles: ADMIN },
      { path: 'update', page: BulkUpdatePage, parent: 'import', tab: 'Bulk update', roles: ADMIN },
      { path: 'duplicates', page: DuplicatesPage, label: 'Duplicates', roles: ADMIN },
      { path: 'screening', page: ScreeningPage, label: 'Screening' },
      { path: 'next/:stage', page: NextPage, parent: 'screening', parentWithoutVotes: 'extraction' },
      { path: 'screen/:stage/:study', page: ScreenPage, parent: 'screening' },
      { path: 'votes/:stage', page: MyVotesPage, parent: 'screening' },
      { path: 'full-texts', page: FullTextsPage, label: 'Full texts' },
      { path: 'extraction', page: ExtractionPage, label: 'Extraction' },
      { path: 'extract/:stage/:study', page: ExtractPage, parent: 'extraction' },
      { path: 'conflicts', page: ConflictsPage, label: 'Conflicts', tab: 'To resolve', roles: UNBLINDED },
      { path: 'agreement', page: AgreementPage, parent: 'conflicts', tab: 'Agreement', roles: UNBLINDED },
      { path: 'adjudicate/:stage/:study', page: AdjudicatePage, parent: 'conflicts', roles: UNBLINDED },
      { path: 'reconcile/:stage/:study', page: ComparePage, parent: 'conflicts', roles: UNBLINDED },
    ],
  },
  {
    group: 'Results',
    roles: UNBLINDED,
    routes: [
      { path: 'checks', page: ChecksPage, label: 'Checks', tab: 'To settle' },
      { path: 'retractions', page: RetractionsPage, parent: 'checks', tab: 'Retractions' },
      { path: 'analyses', page: AnalysesPage, label: 'Analyses' },
      { path: 'analyses/proposals', page: ProposalsPage, parent: 'analyses' },
      { path: 'analyses/new', page: AnalysisEditorPage, parent: 'analyses' },
      { path: 'analyses/:id', page: AnalysesPage, parent: 'analyses' },
      { path: 'analyses/:id/edit', page: AnalysisEditorPage, parent: 'analyses' },
      { path: 'sources/:id/:study', page: SourcesPage, parent: 'analyses' },
      { path: 'arms', page: ArmSortingPage, parent: 'analyses' },
      { path: 'outcomes', page: OutcomeSortingPage, parent: 'analyses' },
      { path: 'times', page: TimeSortingPage, parent: 'analyses' },
      { path: 'prisma', page: PrismaPage, label: 'PRISMA', tab: 'Diagram' },
      { path: 'retrieval', page: RetrievalPage, parent: 'prisma', tab: 'Retrieval', roles: ['admin', 'reviewer'] },
      { path: 'links', page: LinkSuggestionsPage, parent: 'prisma', tab: 'Reports of one study', roles: ADMIN },
      { path: 'steps', page: PrismaStepsPage, parent: 'prisma', tab: 'Steps done elsewhere', roles: ADMIN },
      { path: 'exports', page: ExportsPage, label: 'Exports' },
      { path: 'findings', page: FindingsPage, label: 'Findings' },
      { path: 'manuscript', page: ManuscriptPage, label: 'Manuscript' },
      { path: 'versions', page: VersionsPage, label: 'Versions' },
      { path: 'versions/new', page: SaveVersionPage, parent: 'versions', roles: ADMIN },
      { path: 'versions/:id', page: VersionPage, parent: 'versions' },
      { path: 'versions/:id/changes', page: ChangesPage, parent: 'versions' },
      { path: 'versions/:id/changes/:study', page: CorrectionPage, parent: 'versions' },
    ],
  },
  {
    roles: ADMIN,
    routes: [
      { path: 'forms', page: DefinitionsPage, label: 'Setup', tab: 'Forms and criteria' },
      { path: 'forms/:id', page: BuilderPage, parent: 'forms' },
      { path: 'stages', page: StagesPage, parent: 'forms', tab: 'Stages' },
      { path: 'stages/:stage', page: StagePage, parent: 'forms' },
      { path: 'new-stage', page: NewStagePage, parent: 'forms' },
      { path: 'stopping/:stage', page: StoppingPage, parent: 'forms' },
      { path: 'team', page: TeamPage, parent: 'forms', tab: 'Team' },
      { path: 'settings', page: SettingsPage, parent: 'forms', tab: 'Settings' },
      { path: 'audit', page: AuditPage, parent: 'forms', tab: 'Audit log' },
    ],
  },
];
