// A project's pages: their paths, their place in the menu, and who may open them. rules/guide.ts has their help.
import { modelOrigins } from '../api/auth';
import { NextPage } from '../pages/screening/next';
import { ScreenPage } from '../pages/screening/screen';
import { OverviewPage } from '../pages/overview/overview-page';
import { ExtractionPage, ScreeningPage } from '../pages/overview/work-page';
import { OwnFormsPage } from '../pages/overview/own-forms';
import { ScreenListPage } from '../pages/screening/list-page';
import { FirstVotesPage, MyVotesPage } from '../pages/screening/my-votes';
import { managing, reporting, reviewing } from './bundles/lazy';
import type { MenuEntry, Need, Roles } from './menu-model';
import { StageLinks } from './stage-links';

const AnalysesPage = reporting('AnalysesPage');

const ADMIN: Roles = ['admin'];
const UNBLINDED: Roles = ['admin', 'reconciler'];

const screens: Need = ({ hasScreening, hasRole }) => hasScreening && hasRole('admin', 'reconciler', 'reviewer');
const votes: Need = ({ hasScreening, hasRole }) => hasScreening && hasRole('reviewer');
const extracts: Need = ({ hasForms, hasRole }) => hasForms && hasRole('admin', 'reconciler', 'reviewer');
const fillsForms: Need = ({ hasForms, hasRole }) => hasForms && hasRole('reviewer');
const hasForms: Need = (review) => review.hasForms;
const mayRate: Need = (review) => review.hasForms && !review.hasNothingToRate;
const hasTwoVotes: Need = (review) => review.hasScreening && !review.isScreenedAlone;

/** In the order of the work. A path is never removed, because bookmarks and emails have it. */
export const MENU: MenuEntry[] = [
  {
    label: 'Overview',
    icon: 'overview',
    places: [
      {
        name: 'Overview',
        icon: 'overview',
        path: 'overview',
        page: OverviewPage,
        below: [{ path: 'work', page: OverviewPage }],
      },
    ],
  },
  {
    label: 'Protocol',
    icon: 'protocol',
    places: [
      { name: 'Protocol', icon: 'protocol', path: 'protocol', page: reviewing('ProtocolPage') },
      {
        name: 'Extraction forms',
        icon: 'extraction',
        path: 'forms',
        page: reviewing('DefinitionsPage'),
        roles: ADMIN,
        below: [{ path: 'forms/:id', page: reviewing('BuilderPage') }],
      },
    ],
  },
  {
    label: 'Studies',
    icon: 'studies',
    places: [
      {
        name: 'All studies',
        icon: 'studies',
        path: 'studies',
        page: reviewing('StudiesPage'),
        below: [
          { path: 'studies/:study', page: reviewing('StudyPage') },
          { path: 'included', page: reviewing('IncludedRedirect') },
          { path: 'queries/:stage/:study', page: reviewing('RaiseQueryPage') },
          { path: 'changes/:stage/:study', page: reviewing('RequestChangePage') },
          { path: 'screen-list/:stage', page: ScreenListPage },
        ],
      },
      { name: 'Import', icon: 'upload', path: 'import', page: managing('ImportPage'), roles: ADMIN },
      {
        name: 'Duplicates',
        icon: 'duplicates',
        path: 'duplicates',
        page: managing('DuplicatesPage'),
        roles: ADMIN,
      },
      {
        name: 'Full texts',
        icon: 'paper',
        path: 'full-texts',
        page: managing('FullTextsPage'),
      },
      {
        name: 'Retractions',
        icon: 'warning',
        path: 'retractions',
        page: reporting('RetractionsPage'),
        roles: UNBLINDED,
        isRare: true,
      },
      {
        name: 'Move in',
        icon: 'merge',
        path: 'move-in',
        page: managing('MoveInPage'),
        roles: ADMIN,
        isRare: true,
        below: [{ path: 'move-in/:stage', page: managing('MoveInStagePage') }],
      },
      {
        name: 'Bulk update',
        icon: 'edit',
        path: 'update',
        page: managing('BulkUpdatePage'),
        roles: ADMIN,
        isRare: true,
      },
    ],
  },
  {
    label: 'Screening',
    icon: 'screening',
    places: [
      {
        name: 'Screening',
        icon: 'screening',
        path: 'screening',
        page: ScreeningPage,
        isNeeded: screens,
        below: [
          { path: 'next/:stage', page: NextPage, placeWithoutVotes: 'extraction' },
          { path: 'screen/:stage/:study', page: ScreenPage },
          { path: 'start-screening/:stage', page: managing('StartScreeningPage'), roles: ADMIN },
        ],
      },
      {
        name: 'My votes',
        icon: 'edit',
        path: 'my-votes',
        page: FirstVotesPage,
        isNeeded: votes,
        below: [{ path: 'votes/:stage', page: MyVotesPage }],
      },
      {
        name: 'Conflicts',
        icon: 'conflict',
        path: 'conflicts',
        page: reviewing('ConflictsPage'),
        roles: UNBLINDED,
        isNeeded: hasTwoVotes,
        below: [{ path: 'adjudicate/:stage/:study', page: reviewing('ConflictPage'), staysMounted: true }],
      },
      {
        name: 'Second reading',
        icon: 'reading',
        path: 'second-reading',
        page: reviewing('SecondReadingPage'),
        roles: UNBLINDED,
        isNeeded: (review) => review.hasScreening && modelOrigins().length > 0,
        below: [
          { path: 'second-reading/:stage', page: reviewing('SecondReadingPage') },
          { path: 'second-look/:stage/:id/:study', page: reviewing('SecondLookPage'), staysMounted: true },
        ],
      },
    ],
  },
  {
    label: 'Extraction',
    icon: 'extraction',
    places: [
      {
        name: 'Extraction',
        icon: 'extraction',
        path: 'extraction',
        page: ExtractionPage,
        isNeeded: extracts,
        below: [
          { path: 'extract/:stage/:study', page: reviewing('ExtractPage') },
          { path: 'additions/:stage', page: reviewing('AdditionsPage') },
        ],
      },
      { name: 'My forms', icon: 'edit', path: 'my-forms', page: OwnFormsPage, isNeeded: fillsForms },
      {
        name: 'Comparisons',
        icon: 'conflict',
        path: 'comparisons',
        page: reviewing('ComparisonsPage'),
        roles: UNBLINDED,
        isNeeded: hasForms,
        below: [{ path: 'reconcile/:stage/:study', page: reviewing('ComparePage') }],
      },
    ],
  },
  {
    label: 'Results',
    icon: 'results',
    places: [
      {
        name: 'Analyses',
        icon: 'results',
        path: 'analyses',
        page: AnalysesPage,
        staysMounted: true,
        roles: UNBLINDED,
        isNeeded: hasForms,
        below: [
          { path: 'analyses/proposals', page: reporting('ProposalsPage') },
          { path: 'analyses/new', page: reporting('AnalysisEditorPage') },
          { path: 'analyses/:id', page: AnalysesPage, staysMounted: true },
          { path: 'analyses/:id/edit', page: reporting('AnalysisEditorPage') },
          { path: 'syntheses/new/:id', page: reporting('SynthesisEditorPage') },
          { path: 'syntheses/:id', page: AnalysesPage, staysMounted: true },
          { path: 'syntheses/:id/edit', page: reporting('SynthesisEditorPage') },
          { path: 'sources/:id/:study', page: reporting('SourcesPage') },
          { path: 'import-report', page: managing('ImportReportPage') },
          { path: 'arms', page: reporting('ArmSortingPage') },
          { path: 'outcomes', page: reporting('OutcomeSortingPage') },
          { path: 'times', page: reporting('TimeSortingPage') },
        ],
      },
      {
        name: 'Summary of findings',
        icon: 'certainty',
        path: 'findings',
        page: reporting('FindingsPage'),
        roles: UNBLINDED,
        isNeeded: mayRate,
      },
      { name: 'Checks', icon: 'warning', path: 'checks', page: reporting('ChecksPage'), roles: UNBLINDED },
      { name: 'Agreement', icon: 'agreement', path: 'agreement', page: reviewing('AgreementPage'), roles: UNBLINDED },
    ],
  },
  {
    label: 'Paper',
    icon: 'paper',
    places: [
      {
        name: 'Manuscript',
        icon: 'paper',
        path: 'manuscript',
        page: reporting('ManuscriptPage'),
        roles: UNBLINDED,
        below: [{ path: 'manuscript/check', page: reporting('CheckDocumentPage') }],
      },
      { name: 'PRISMA', icon: 'flow', path: 'prisma', page: reporting('PrismaPage'), roles: UNBLINDED },
      { name: 'Exports', icon: 'archive', path: 'exports', page: reporting('ExportsPage'), roles: UNBLINDED },
      {
        name: 'Versions',
        icon: 'clock',
        path: 'versions',
        page: reporting('VersionsPage'),
        roles: UNBLINDED,
        below: [
          { path: 'versions/new', page: reporting('SaveVersionPage'), roles: ADMIN },
          { path: 'versions/:id', page: reporting('VersionPage') },
          { path: 'versions/:id/changes', page: reporting('ChangesPage') },
          { path: 'versions/:id/changes/:study', page: reporting('CorrectionPage') },
        ],
      },
      {
        name: 'Steps done elsewhere',
        icon: 'elsewhere',
        path: 'steps',
        page: reporting('PrismaStepsPage'),
        roles: ADMIN,
      },
    ],
  },
  {
    label: 'Inbox',
    icon: 'inbox',
    isApart: true,
    places: [
      {
        name: 'Inbox',
        icon: 'inbox',
        path: 'inbox',
        page: reviewing('InboxPage'),
      },
    ],
  },
  {
    label: 'Settings',
    icon: 'settings',
    isApart: true,
    places: [
      { name: 'Team', icon: 'team', path: 'team', page: managing('TeamPage'), roles: ADMIN },
      { name: 'Project', icon: 'settings', path: 'settings', page: managing('SettingsPage'), roles: ADMIN },
      { name: 'Audit log', icon: 'log', path: 'audit', page: managing('AuditPage'), roles: ADMIN },
      {
        name: 'Stages',
        icon: 'stages',
        path: 'stages',
        page: managing('StagesPage'),
        roles: ADMIN,
        links: StageLinks,
        below: [
          { path: 'stages/:stage', page: managing('StagePage') },
          { path: 'new-stage', page: managing('NewStagePage') },
          { path: 'stopping/:stage', page: managing('StoppingPage') },
        ],
      },
    ],
  },
];
