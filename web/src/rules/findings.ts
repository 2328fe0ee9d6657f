// Findings by kind, where each is settled, and the list as text. Pure.
import type { Schemas } from '@evidenced/client';
import { count } from './format';
import { groupBy } from './tree';

export type Finding = Schemas['ReviewFinding'];
type Remedy = { label: string; path: string[]; needsAdmin?: boolean };

export const byKind = (findings: Finding[]): Finding[][] =>
  [...new Set(findings.map(({ kind }) => kind))].map((kind) => findings.filter((each) => each.kind === kind));

export type Backlog = { problems: Finding[]; ofWork: Finding[] };

/** The open findings, split as the overview splits them for its to-do list. */
export function backlogOf(findings: Finding[], { findingsOfWork = [] }: Schemas['Overview']): Backlog {
  const open = findings.filter(({ accepted }) => !accepted);
  return {
    problems: open.filter(({ kind }) => !findingsOfWork.includes(kind)),
    ofWork: open.filter(({ kind }) => findingsOfWork.includes(kind)),
  };
}

export function backlogText({ problems, ofWork }: Backlog): string {
  if (problems.length === 0)
    return ofWork.length > 0 ? 'No problem to fix so far, but work is unfinished.' : 'The checks found no problems.';
  const rest = ofWork.length > 0 ? ' Other work is unfinished too.' : '';
  return `${count(problems.length, 'problem')} to fix before you submit your paper.${rest}`;
}

/** Sorting these names once settles the finding in every analysis. */
const UNSORTED = ['unsortedArm', 'unsortedOutcome'];

/** `analysisCount`: it stands for the same finding in that many analyses, and leads to the first. */
export type FoldedFinding = Finding & { analysisCount?: number };

/** One row for a name that several analyses wait for, such as that of a renamed arm. */
export function withoutRepeats(findings: Finding[]): FoldedFinding[] {
  const causeOf = ({ cause = '', explanation }: Finding) => (UNSORTED.includes(cause) ? explanation : undefined);
  const keyOf = (finding: Finding) =>
    causeOf(finding)
      ? JSON.stringify([causeOf(finding), finding.studyCount, finding.studies.map(({ id }) => id)])
      : finding.id;
  return [...groupBy(findings, keyOf).values()].map(([first, ...others]) =>
    others.length === 0 ? first! : { ...first!, detail: causeOf(first!), analysisCount: others.length + 1 },
  );
}

export const isAboutNumber = ({ kind }: Finding): boolean => ['likelySlip', 'notInQuote'].includes(kind);

/** Only a confirmation settles an outdated rating. */
export const isAcceptable = ({ kind }: Finding): boolean => kind !== 'outdatedRating';

/** `stage` is the finding's own, or one of its form. */
export function remedyOf({ key, kind, studies, studyCount, analysisId }: Finding, stage?: string): Remedy | undefined {
  const study = studyCount === 1 ? studies[0]?.id : undefined;
  const ofStudy = study ? { label: 'Open the study', path: ['studies', study] } : undefined;
  switch (kind) {
    case 'analysis':
    case 'unclearName':
      return { label: 'Open the analysis', path: ['analyses', `${analysisId}?study=${studies[0]?.id ?? ''}`] };
    case 'ungroupedStatements':
      return { label: 'Group the statements', path: ['syntheses', analysisId!] };
    case 'outdatedRating':
    case 'contradictedRating':
    case 'rowWithoutResult':
      return { label: 'Open the summary of findings', path: ['findings'] };
    case 'mixedComparison':
    case 'unclearDirection':
      if (analysisId) return { label: 'Say which way is better', path: ['analyses', analysisId] };
      return { label: 'Define an analysis', path: ['analyses', 'proposals'] };
    case 'retracted':
      return { label: 'See the results without it', path: ['retractions'] };
    case 'maybeRetracted':
      return { label: 'Check the match', path: ['retractions'] };
    case 'importDoubt':
      return { label: 'Open the import report', path: ['import-report'] };
    case 'goldDiffers':
    case 'goldOutdated':
    case 'notInQuote':
    case 'likelySlip':
      return study && stage
        ? { label: 'Open the comparison', path: ['reconcile', stage, `${study}?finding=${key}`] }
        : ofStudy;
    case 'additions':
      return stage ? { label: 'Add what is new', path: ['additions', stage] } : ofStudy;
    case 'sameOutcomeName':
    case 'missingDomain':
      return { label: 'Open the forms', path: ['forms'], needsAdmin: true };
    case 'reviewTooLarge':
      return { label: 'Open the analyses', path: ['analyses'] };
    case 'figureLeftOut':
    case 'outdatedOutsideResult':
      return { label: 'Open the result', path: ['syntheses', analysisId!] };
    case 'synthesisWithoutResult':
      return { label: 'Open the synthesis', path: ['syntheses', analysisId!] };
    case 'goldQueried':
      return { label: 'Open the queries', path: ['inbox'] };
    case 'changeRequests':
      return { label: 'Open the requests', path: ['inbox'], needsAdmin: true };
    case 'noGold':
      return { label: 'Compare and finalise them', path: ['comparisons'] };
    case 'conflict':
      return { label: 'Resolve the conflicts', path: ['conflicts'] };
    case 'questionedExclusions':
      return { label: 'Look at them again', path: stage ? ['second-reading', stage] : ['second-reading'] };
    case 'undecided':
      return stage
        ? { label: 'List the studies', path: [`studies?stage=${stage}&outcome=Pending`] }
        : { label: 'Open the stages', path: ['stages'], needsAdmin: true };
    case 'flowMismatch':
      return { label: 'Open the stages', path: ['stages'], needsAdmin: true };
    case 'flowWarning':
    case 'previousChanged':
      return { label: 'Open the diagram', path: ['prisma'] };
    case 'stopUnsupported':
      return { label: 'Open the test', path: stage ? ['stopping', stage] : ['stages'], needsAdmin: true };
    case 'doubtfulMerge':
    case 'duplicates':
      return { label: 'Check the pairs', path: ['duplicates'], needsAdmin: true };
    case 'duplicatesNotSearched':
      return { label: 'Search for duplicates', path: ['duplicates'], needsAdmin: true };
    case 'sameName':
      return { label: 'Open the team', path: ['team'], needsAdmin: true };
    default:
      return ofStudy;
  }
}
