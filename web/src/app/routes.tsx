// A project's pages: their paths, their place in the menu, and who may open them. rules/guide.ts has their help.
import { DefinitionsPage } from '../pages/forms/definitions';
import { DuplicatesPage } from '../pages/duplicates/duplicates';
import { ManuscriptPage } from '../pages/manuscript/manuscript-page';
import { ExportsPage } from '../pages/exports/exports';
import { AnalysesPage } from '../pages/analyses/analyses-page';
import { AnalysisEditorPage } from '../pages/analyses/editor/editor-page';
import { ProposalsPage } from '../pages/analyses/proposals/proposals-page';
import { ArmSortingPage, OutcomeSortingPage, TimeSortingPage } from '../pages/analyses/sorting/sorting-page';
import { SourcesPage } from '../pages/analyses/sources/sources-page';
import { SynthesisEditorPage } from '../pages/analyses/syntheses/editor-page';
import { FindingsPage } from '../pages/findings/findings-page';
import { ProtocolPage } from '../pages/protocol/protocol-page';
import { ChecksPage } from '../pages/checks/checks-page';
import { RetractionsPage } from '../pages/checks/retractions-page';
import { PrismaPage } from '../pages/prisma/reports';
import { ImportReportPage } from '../pages/start/import-report-page';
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
import { ComparisonsPage } from '../pages/conflicts/comparisons-page';
import { AdjudicatePage, ConflictsPage } from '../pages/conflicts/conflicts';
import { AdditionsPage } from '../pages/extraction/additions-page';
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
import type { MenuEntry, Need, Roles } from './menu-model';

const ADMIN: Roles = ['admin'];
const UNBLINDED: Roles = ['admin', 'reconciler'];

const screens: Need = ({ hasScreening, hasRole }) => hasScreening && hasRole('admin', 'reconciler', 'reviewer');
const extracts: Need = ({ hasForms, hasRole }) => hasForms && hasRole('admin', 'reconciler', 'reviewer');
const hasForms: Need = (review) => review.hasForms;
const mayRate: Need = (review) => review.hasForms && !review.hasNothingToRate;
const hasTwoVotes: Need = (review) => review.hasScreening && !review.isScreenedAlone;

/** In the order of the work. A path is never removed, because bookmarks and emails have it. */
export const MENU: MenuEntry[] = [
  {
    label: 'Overview',
    places: [{ name: 'Overview', path: 'overview', page: OverviewPage, below: [{ path: 'work', page: OverviewPage }] }],
  },
  {
    label: 'Protocol',
    places: [
      { name: 'Protocol', path: 'protocol', page: ProtocolPage },
      {
        name: 'Forms and criteria',
        path: 'forms',
        page: DefinitionsPage,
        roles: ADMIN,
        below: [{ path: 'forms/:id', page: BuilderPage }],
      },
    ],
  },
  {
    label: 'Studies',
    places: [
      {
        name: 'All studies',
        path: 'studies',
        page: StudiesPage,
        below: [
          { path: 'studies/:study', page: StudyPage },
          { path: 'screen-list/:stage', page: ScreenListPage },
        ],
      },
      { name: 'Import', path: 'import', page: ImportPage, roles: ADMIN },
      { name: 'Duplicates', path: 'duplicates', page: DuplicatesPage, roles: ADMIN },
      { name: 'Full texts', path: 'full-texts', page: FullTextsPage },
      { name: 'Included', path: 'included', page: IncludedPage, roles: UNBLINDED, isRare: true },
      {
        name: 'Retrieval',
        path: 'retrieval',
        page: RetrievalPage,
        roles: UNBLINDED,
        isRare: true,
        isNeeded: ({ hasRole }) => hasRole('admin', 'reviewer'),
      },
      { name: 'Reports of one study', path: 'links', page: LinkSuggestionsPage, roles: ADMIN, isRare: true },
      { name: 'Retractions', path: 'retractions', page: RetractionsPage, roles: UNBLINDED, isRare: true },
      {
        name: 'Move in',
        path: 'move-in',
        page: MoveInPage,
        roles: ADMIN,
        isRare: true,
        below: [{ path: 'move-in/:stage', page: MoveInStagePage }],
      },
      { name: 'Bulk update', path: 'update', page: BulkUpdatePage, roles: ADMIN, isRare: true },
    ],
  },
  {
    label: 'Screening',
    places: [
      {
        name: 'Screening',
        path: 'screening',
        page: ScreeningPage,
        isNeeded: screens,
        below: [
          { path: 'next/:stage', page: NextPage, placeWithoutVotes: 'extraction' },
          { path: 'screen/:stage/:study', page: ScreenPage },
          { path: 'votes/:stage', page: MyVotesPage },
        ],
      },
      {
        name: 'Conflicts',
        path: 'conflicts',
        page: ConflictsPage,
        roles: UNBLINDED,
        isNeeded: hasTwoVotes,
        below: [{ path: 'adjudicate/:stage/:study', page: AdjudicatePage }],
      },
    ],
  },
  {
    label: 'Extraction',
    places: [
      {
        name: 'Extraction',
        path: 'extraction',
        page: ExtractionPage,
        isNeeded: extracts,
        below: [
          { path: 'extract/:stage/:study', page: ExtractPage },
          { path: 'additions/:stage', page: AdditionsPage },
        ],
      },
      {
        name: 'Comparisons',
        path: 'comparisons',
        page: ComparisonsPage,
        roles: UNBLINDED,
        isNeeded: hasForms,
        below: [{ path: 'reconcile/:stage/:study', page: ComparePage }],
      },
      {
        name: 'Queries',
        path: 'queries',
        page: QueriesPage,
        isNeeded: (review) => extracts(review) || (review.hasForms && review.hasRole('queryReviewer')),
        below: [{ path: 'queries/:stage/:study', page: RaiseQueryPage }],
      },
    ],
  },
  {
    label: 'Results',
    places: [
      {
        name: 'Analyses',
        path: 'analyses',
        page: AnalysesPage,
        roles: UNBLINDED,
        isNeeded: hasForms,
        below: [
          { path: 'analyses/proposals', page: ProposalsPage },
          { path: 'analyses/new', page: AnalysisEditorPage },
          { path: 'analyses/:id', page: AnalysesPage, hasTabs: true },
          { path: 'analyses/:id/edit', page: AnalysisEditorPage },
          { path: 'syntheses/new/:id', page: SynthesisEditorPage },
          { path: 'syntheses/:id', page: AnalysesPage, hasTabs: true },
          { path: 'syntheses/:id/edit', page: SynthesisEditorPage },
          { path: 'sources/:id/:study', page: SourcesPage },
          { path: 'import-report', page: ImportReportPage },
          { path: 'arms', page: ArmSortingPage },
          { path: 'outcomes', page: OutcomeSortingPage },
          { path: 'times', page: TimeSortingPage },
        ],
      },
      { name: 'Summary of findings', path: 'findings', page: FindingsPage, roles: UNBLINDED, isNeeded: mayRate },
      { name: 'Checks', path: 'checks', page: ChecksPage, roles: UNBLINDED },
      { name: 'Agreement', path: 'agreement', page: AgreementPage, roles: UNBLINDED },
    ],
  },
  {
    label: 'Paper',
    places: [
      { name: 'Manuscript', path: 'manuscript', page: ManuscriptPage, roles: UNBLINDED },
      { name: 'PRISMA', path: 'prisma', page: PrismaPage, roles: UNBLINDED },
      { name: 'Exports', path: 'exports', page: ExportsPage, roles: UNBLINDED },
      {
        name: 'Versions',
        path: 'versions',
        page: VersionsPage,
        roles: UNBLINDED,
        below: [
          { path: 'versions/new', page: SaveVersionPage, roles: ADMIN },
          { path: 'versions/:id', page: VersionPage },
          { path: 'versions/:id/changes', page: ChangesPage },
          { path: 'versions/:id/changes/:study', page: CorrectionPage },
        ],
      },
      { name: 'Steps done elsewhere', path: 'steps', page: PrismaStepsPage, roles: ADMIN },
    ],
  },
  {
    label: 'Inbox',
    isApart: true,
    places: [
      { name: 'Inbox', path: 'inbox', page: InboxPage },
      {
        name: 'Change requests',
        path: 'changes',
        page: ChangeRequestsPage,
        below: [{ path: 'changes/:stage/:study', page: RequestChangePage }],
      },
    ],
  },
  {
    label: 'Settings',
    isApart: true,
    places: [
      { name: 'Team', path: 'team', page: TeamPage, roles: ADMIN },
      {
        name: 'Stages',
        path: 'stages',
        page: StagesPage,
        roles: ADMIN,
        below: [
          { path: 'stages/:stage', page: StagePage },
          { path: 'new-stage', page: NewStagePage },
          { path: 'stopping/:stage', page: StoppingPage },
        ],
      },
      { name: 'Project', path: 'settings', page: SettingsPage, roles: ADMIN },
      { name: 'Audit log', path: 'audit', page: AuditPage, roles: ADMIN },
    ],
  },
];
