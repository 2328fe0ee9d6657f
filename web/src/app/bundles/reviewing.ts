// The pages for forms, studies and comparisons.
export { Discussion } from '../../components/discussion/discussion';
export { AgreementPage } from '../../pages/conflicts/agreement';
export { ComparePage } from '../../pages/conflicts/compare';
export { ComparisonsPage } from '../../pages/conflicts/comparisons-page';
export { AdditionsPage } from '../../pages/extraction/additions-page';
export { ExtractPage } from '../../pages/extraction/extract';
export { BuilderPage } from '../../pages/forms/builder-page';
export { DefinitionsPage } from '../../pages/forms/definitions';
export { InboxPage } from '../../pages/inbox/inbox';
export { RaiseQueryPage } from '../../pages/studies/raise-query';
export { RequestChangePage } from '../../pages/studies/request-change';
export { ProtocolPage } from '../../pages/protocol/protocol-page';
export { ConflictPage } from '../../pages/screening/conflict-page';
export { ConflictsPage } from '../../pages/screening/conflicts-page';
export { IncludedRedirect } from '../../pages/studies/included-redirect';
export { StudiesPage } from '../../pages/studies/studies-page';
export { StudyPage } from '../../pages/studies/study-page';
