// The pages for forms, studies and comparisons.
export { AgreementPage } from '../../pages/conflicts/agreement';
export { ComparePage } from '../../pages/conflicts/compare';
export { ComparisonsPage } from '../../pages/conflicts/comparisons-page';
export { AdditionsPage } from '../../pages/extraction/additions-page';
export { ExtractPage } from '../../pages/extraction/extract';
export { BuilderPage } from '../../pages/forms/builder-page';
export { DefinitionsPage } from '../../pages/forms/definitions';
export { ChangeRequestsPage } from '../../pages/inbox/change-requests';
export { InboxPage } from '../../pages/inbox/inbox';
export { QueriesPage } from '../../pages/inbox/queries';
export { RaiseQueryPage } from '../../pages/inbox/raise-query';
export { RequestChangePage } from '../../pages/inbox/request-change';
export { ProtocolPage } from '../../pages/protocol/protocol-page';
export { ConflictPage } from '../../pages/screening/conflict-page';
export { ConflictsPage } from '../../pages/screening/conflicts-page';
export { IncludedPage, StudiesPage } from '../../pages/studies/studies-page';
export { StudyPage } from '../../pages/studies/study-page';
