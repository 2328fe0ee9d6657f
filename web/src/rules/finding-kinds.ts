// What the console calls each kind of finding, and where it is fixed. A test compares this with the daemon's lists. Pure.
import type { Schemas } from '@evidenced/client';

export type Finding = Schemas['ReviewFinding'];

/** Without a `path`, the page itself links the finding's studies. */
export type Fix = { label: string; path?: string; needsAdmin?: boolean };

/** The ids that a finding has. One that holds all further findings of its kind has only studies. */
type Ids = { key: string; study?: string; stage?: string; analysis?: string; table?: string; row?: string };

type Entry = { label: string; fix: (ids: Ids) => Fix };

/** `area` is the heading of a finding about the whole review. A kind without one is about its study. */
type Kind = Entry & { area?: string; causes?: Record<string, Partial<Entry> & { area?: string }> };

const page = (label: string, path: string) => (): Fix => ({ label, path });
const adminPage = (label: string, path: string) => (): Fix => ({ label, path, needsAdmin: true });

const onStudy =
  (label: string) =>
  ({ study }: Ids): Fix => ({ label, path: study ? `studies/${study}` : 'studies' });

const inComparison =
  (label: string) =>
  ({ key, stage, study }: Ids): Fix =>
    stage && study ? { label, path: `reconcile/${stage}/${study}?finding=${key}` } : { label, path: 'comparisons' };

const inAnalysis =
  (label: string) =>
  ({ analysis, study }: Ids): Fix => ({
    label,
    path: analysis ? `analyses/${analysis}${study ? `?study=${study}` : ''}` : 'analyses',
  });

const inEditor =
  (label: string) =>
  ({ analysis }: Ids): Fix => ({ label, path: analysis ? `analyses/${analysis}/edit` : 'analyses' });

const inSynthesis =
  (label: string) =>
  ({ analysis }: Ids): Fix => ({ label, path: analysis ? `syntheses/${analysis}` : 'analyses' });

const grouping =
  (names: 'arms' | 'outcomes' | 'times') =>
  ({ analysis }: Ids): Fix => ({
    label: `Group the ${names}`,
    path: analysis ? `${names}?analysis=${analysis}` : names,
  });

const inStage =
  (label: string, path: string, otherwise: string, needsAdmin?: boolean) =>
  ({ stage }: Ids): Fix => ({ label, path: stage ? `${path}/${stage}` : otherwise, needsAdmin });

const correctNumber = inComparison('Correct the number');
const defineAnalysis = page('Define an analysis', 'analyses/proposals');
const reviewRating = ({ table, row }: Ids): Fix => ({
  label: 'Review the rating',
  path: table && row ? `findings?table=${table}&rate=${encodeURIComponent(row)}` : 'findings',
});
const checkPairs = adminPage('Check the pairs', 'duplicates');
const openDiagram = page('Open the diagram', 'prisma');
const editAnalysis = inEditor('Edit the analysis');

const labelled = (labels: Record<string, string>): Kind['causes'] =>
  Object.fromEntries(Object.entries(labels).map(([cause, label]) => [cause, { label }]));

const HINTS = labelled({
  quoteSaysSe: 'An SD may be a standard error',
  quoteSaysSd: 'A standard error may be an SD',
  offCentre: 'A value is off the middle of its interval',
  percent: 'A risk difference may be a percentage',
  otherShare: 'The printed percentage does not fit the n',
  spreadOfOne: 'A group of one has an SD or SE',
  sameNumbers: 'Two studies have the same numbers',
  unequalSds: 'One arm’s SD is over five times the other’s',
  unequalSizes: 'One arm is over five times as large',
  smallSd: 'An SD is far smaller than in other studies',
  largeSd: 'The SDs are far larger than in other studies',
  sign: 'A minus sign may be missing',
  decimalPoint: 'A decimal point may be misplaced',
  swapped: 'The arms may be swapped',
  largeSmd: 'The SDs may be standard errors',
  outlier: 'The effect is far from the other studies’',
  unchecked: 'Some results were not checked for slips',
});

const UNPOOLED: Kind['causes'] = {
  ...labelled({
    unanswered: 'A study lacks an answer that selects it',
    criticalRisk: 'A result at critical risk of bias is pooled',
    otherComparison: 'A study is in no analysis of its outcome',
    notJudged: 'A study’s risk of bias is not judged',
    otherOutcome: 'A study has the outcome under another name',
    needsChoice: 'A study has several results to choose from',
    unknownSign: 'The sign of a converted result is unknown',
    oneSide: 'A study lacks one side of the comparison',
    otherUnit: 'A study has another unit',
    noHealthyValue: 'A study has no sham or healthy value',
    smallDeficit: 'A control hardly differs from its sham',
    measuredAgain: 'A group is in several independent rows',
    unknownDirection: 'A scale’s direction is unknown',
    unknownChange: 'The direction of a change is unknown',
    otherDirection: 'A study’s scale runs the other way',
    otherScore: 'Changes and final scores do not mix',
    cluster: 'A cluster trial cannot be pooled yet',
    crossover: 'A crossover trial cannot be pooled yet',
    caseControl: 'A case-control study does not give this measure',
    otherMeasure: 'A study does not give this measure',
    tooMany: 'A study exceeds a limit',
    otherForm: 'A result is in another form',
    missingArms: 'A study is pooled without some arms',
    unusedResult: 'A result is not used',
    deferredResult: 'A result is not used',
  }),
  unusable: { label: 'A study’s numbers cannot be pooled', fix: correctNumber },
  notTaken: { label: 'A result was not taken from the file', fix: inComparison('Enter the result') },
  unsortedArm: { label: 'Arms are not grouped', fix: grouping('arms') },
  unsortedOutcome: { label: 'Outcomes are not grouped', fix: grouping('outcomes') },
  unsortedTime: { label: 'Times are not grouped', fix: grouping('times') },
  otherTime: { label: 'A study is missing from the plot', fix: inAnalysis('Choose the times') },
  similarTimes: { label: 'Some times may be the same' },
  staleRestriction: { label: 'The restriction no longer fits the form', fix: editAnalysis },
  notConverged: { label: 'The model did not converge', fix: editAnalysis },
  notEstimable: { label: 'Nothing can be pooled' },
};

const unpaired = { label: 'A result has no clear comparator', fix: defineAnalysis };
const notCounted = { label: 'Final answers do not count', fix: onStudy('Open the study') };

const LEFT_OUT: Kind['causes'] = {
  notIncluded: notCounted,
  linked: notCounted,
  mainReportNotIncluded: { label: 'The main report is not included', fix: onStudy('Change the main report') },
  noJudgement: { label: 'A risk-of-bias judgement is missing', fix: inComparison('Add the judgement') },
  mayOverlap: { label: 'Subgroups may overlap', fix: defineAnalysis },
  unknownRole: unpaired,
  noControl: unpaired,
  severalControls: unpaired,
  notCompared: unpaired,
};

export const KINDS: Record<string, Kind> = {
  goldDiffers: { label: 'A final answer differs from all reviewers', fix: inComparison('Correct the answer') },
  unfinishedCorrection: {
    label: 'A correction was not handed in',
    fix: inComparison('Open the comparison'),
    causes: { inForm: { fix: onStudy('Open the study') } },
  },
  linkedGold: { label: 'Final answers no longer count', fix: onStudy('Change the main report') },
  changeRequests: { area: 'Inbox', label: 'Change requests wait', fix: adminPage('Open the requests', 'inbox') },
  notInQuote: { label: 'A number is not in its quote', fix: correctNumber },
  unknownQuotedFile: { label: 'A quote has no source', fix: inComparison('Correct the quote') },
  likelySlip: { label: 'A number may be a slip', fix: correctNumber, causes: HINTS },
  sameRegistration: {
    label: 'One trial may count twice',
    fix: () => ({ label: 'Link the reports', needsAdmin: true }),
  },
  mixedComparison: { area: 'Outcomes', label: 'It is not said what to compare', fix: defineAnalysis },
  unclearDirection: {
    area: 'Outcomes',
    label: 'It is not said which way is better',
    fix: (ids) => (ids.analysis ? inAnalysis('Say which way is better')(ids) : defineAnalysis()),
  },
  importDoubt: {
    area: 'Import',
    label: 'A reading of the file is not confirmed',
    fix: page('Open the import report', 'import-report'),
  },
  unclearName: {
    label: 'A name may mean something else',
    fix: inAnalysis('Open the analysis'),
    causes: {
      opposedControl: { label: 'A control may be on the wrong side', fix: grouping('arms') },
      renamedArm: { label: 'A renamed arm keeps its intervention', fix: grouping('arms') },
      studyCountedTwice: { label: 'A study may count twice', fix: editAnalysis },
      similarSubgroups: { label: 'Two subgroups may be one', fix: editAnalysis },
    },
  },
  sameOutcomeName: { area: 'Forms', label: 'Two outcomes have one name', fix: adminPage('Rename one', 'forms') },
  splitAnalysis: { area: 'Outcomes', label: 'Outcomes, times or units may be the same', fix: grouping('outcomes') },
  missingDomain: { label: 'A domain of bias is missing', fix: adminPage('Add the tool', 'forms') },
  mildOverall: { label: 'The overall risk of bias is too mild', fix: inComparison('Correct the judgement') },
  retracted: { label: 'The paper is retracted', fix: page('See its effect', 'retractions') },
  maybeRetracted: { label: 'The paper may be retracted', fix: page('Compare the records', 'retractions') },
  retractedDuplicate: { label: 'A duplicate is retracted', fix: onStudy('Open the study') },
  expressionOfConcern: { label: 'The journal has expressed concern', fix: onStudy('Open the study') },
  doubtfulMerge: { label: 'A merge may be wrong', fix: checkPairs },
  flowMismatch: { label: 'PRISMA and the results disagree', fix: adminPage('Open the stages', 'stages') },
  flowWarning: { area: 'PRISMA', label: 'The diagram may be wrong', fix: openDiagram },
  previousChanged: { area: 'PRISMA', label: 'Decisions differ from the previous version', fix: openDiagram },
  stopUnsupported: {
    area: 'Screening',
    label: 'Screening may have stopped too early',
    fix: inStage('Open the test', 'stopping', 'stages', true),
  },
  onlyMaybes: { label: 'Nobody voted Include', fix: onStudy('Review the votes') },
  sameName: { area: 'Team', label: 'Two reviewers may be one person', fix: adminPage('Open the team', 'team') },
  uncountedSessions: { label: 'A completed form no longer counts', fix: page('Update the forms', 'my-forms') },
  outdatedOutsideResult: { label: 'The result is outdated', fix: inSynthesis('Open the result') },
  textToReread: { label: 'Its results have changed since its text was written', fix: inSynthesis('Reread the text') },
  synthesisWithoutResult: { label: 'The synthesis has no result', fix: inSynthesis('Open the synthesis') },
  figureLeftOut: { label: 'The figure is left out', fix: inSynthesis('Replace the figure') },
  reviewTooLarge: {
    area: 'Manuscript',
    label: 'The review may be too large',
    fix: page('Open the analyses', 'analyses'),
  },
  outdatedRating: { label: 'The certainty is outdated', fix: reviewRating },
  contradictedRating: { label: 'The records contradict the rating', fix: reviewRating },
  rowWithoutResult: { label: 'A row of findings has no result', fix: page('Edit the row', 'findings') },
  duplicatesNotSearched: {
    area: 'Duplicates',
    label: 'Duplicates were not searched for',
    fix: adminPage('Search for duplicates', 'duplicates'),
  },
  duplicates: { area: 'Duplicates', label: 'Possible duplicates are not checked', fix: checkPairs },
  retractionUnchecked: { label: 'A retraction could be missed', fix: onStudy('Add a DOI or PMID') },
  undecided: {
    area: 'Screening',
    label: 'Studies are undecided',
    fix: ({ stage }) =>
      stage
        ? { label: 'List the studies', path: `studies?stage=${stage}&outcome=Pending` }
        : adminPage('Open the stages', 'stages')(),
  },
  conflict: { area: 'Screening', label: 'Conflicts are open', fix: page('Resolve the conflicts', 'conflicts') },
  questionedExclusions: {
    area: 'Screening',
    label: 'A model questions exclusions',
    fix: inStage('Look at them again', 'second-reading', 'second-reading'),
  },
  noGold: { label: 'Final answers are missing', fix: page('Compare and finalise', 'comparisons') },
  additions: { label: 'Additions are not answered', fix: inStage('Add what is new', 'additions', 'extraction') },
  goldOutdated: { label: 'The final answers need another look', fix: inComparison('Open the comparison') },
  goldQueried: { label: 'A final answer is queried', fix: page('Open the queries', 'inbox') },
  goldUnchecked: { label: 'The final answers are not checked', fix: page('Check them', 'comparisons') },
  analysis: { label: 'The analysis needs a look', fix: inAnalysis('Open the analysis'), causes: UNPOOLED },
  ungroupedStatements: { label: 'Statements are not grouped', fix: inSynthesis('Group the statements') },
  leftOut: { label: 'A result is left out', fix: inComparison('Correct the answers'), causes: LEFT_OUT },
  importedUnjudged: { label: 'The risk of bias is not judged', fix: inComparison('Add the judgements') },
};

/** Undefined for a kind of a later release. */
function entryOf({ kind, cause = '' }: Finding): Kind | undefined {
  const entry = KINDS[kind];
  return entry && { ...entry, ...entry.causes?.[cause] };
}

export const labelOf = (finding: Finding): string => entryOf(finding)?.label ?? finding.title;
export const areaOf = (finding: Finding): string | undefined => entryOf(finding)?.area;

/** `stage` is the finding's own, or one of its form. A fix that takes one study begins with the first. */
export const fixOf = (finding: Finding, stage?: string): Fix | undefined =>
  entryOf(finding)?.fix({
    key: finding.key,
    stage,
    study: finding.studies[0]?.id,
    analysis: finding.analysisId,
    table: finding.tableId,
    row: finding.rowId,
  });
