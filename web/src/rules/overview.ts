// The overview's steps in a reviewer's words.
import type { Schemas } from '@evidenced/client';
import { count, dateTime } from './format';

export type Step = Schemas['OverviewStep'];
type Kind = Schemas['WaitingKind'];
export type Action = { label: string; path: string };

const studies = (n: number) => count(n, 'study', 'studies');

export const WORK: Record<Kind, (n: number, step: Pick<Step, 'kind' | 'partial'>) => string> = {
  firstImport: () => 'your search results to import',
  missingFiles: (n) => `${count(n, 'file')} to import`,
  operation: (_, { kind }) => (kind === 'import' ? 'an import is running' : 'the search for duplicates is running'),
  unsearched: (n) => `${studies(n)} to search for duplicates`,
  pairs: (n, { partial }) => `${partial ? 'at least ' : ''}${count(n, 'pair')} to check`,
  unpublished: (_, { kind }) => (kind === 'screening' ? 'the criteria to publish' : 'the form to publish'),
  external: () => 'work to move in from another tool',
  votes: (n) => `${studies(n)} to screen`,
  conflicts: (n) => `${count(n, 'conflict')} to resolve`,
  fullTexts: (n) => `${count(n, 'full text')} to find`,
  unfinished: (n) => `${count(n, 'form')} to finish`,
  additions: (n) => `${studies(n)} to revisit for what was added`,
  forms: (n) => `${studies(n)} to extract`,
  comparisons: (n) => `${studies(n)} to compare`,
  queries: (n) => `${studies(n)} with a query`,
  corrections: (n) => `${count(n, 'correction')} not handed in`,
  outdated: (n) => `${studies(n)} with outdated final answers`,
  changeRequests: (n) => `${count(n, 'change request')} to decide`,
  frozen: (n, { kind }) => `${studies(n)} ${kind === 'screening' ? 'undecided' : 'unfinished'} in a completed stage`,
  unopened: (n) => `${studies(n)} in no batch yet`,
  findings: (n) => `${count(n, 'problem')} to fix`,
  leftForms: (n) => `${count(n, 'form')} left unfinished by a former reviewer`,
  ratings: (n) => `${count(n, 'rating is', 'ratings are')} outdated`,
};

type Work = Step['waiting'][number];

const SHARES = {
  all: ({ forYou, forOthers }: Work) => forYou + forOthers,
  others: ({ forOthers, forNobody = 0 }: Work) => forOthers - forNobody,
  nobody: ({ forNobody = 0 }: Work) => forNobody,
};

/** Empty if nothing waits for them. */
export function waitingText(step: Step, whom: keyof typeof SHARES): string {
  return step.waiting
    .filter((work) => SHARES[whom](work) > 0)
    .map((work) => WORK[work.kind](SHARES[whom](work), step))
    .join(', ');
}

const TITLES = {
  import: 'Import',
  duplicates: 'Duplicates',
  fullTexts: 'PDFs',
  checks: 'Checks',
  analyses: 'Analyses',
};

export function stepTitle({ kind, stageId, stageName = '' }: Step, steps: Step[]): string {
  if (kind === 'screening') return stageName;
  if (kind === 'extraction')
    return steps.some((other) => other.kind === 'screening' && other.stageId === stageId)
      ? `Extraction: ${stageName}`
      : stageName;
  if (kind === 'comparison')
    return steps.filter((other) => other.kind === kind).length > 1 ? `Comparison: ${stageName}` : 'Comparison';
  return TITLES[kind];
}

const DONE = { screening: 'decided', fullTexts: 'retrieved', extraction: 'extracted', comparison: 'finalised' };

export function progressText({ kind, done, blinded, ...step }: Step, isReviewer: boolean): string {
  const total = step.total + (step.notRetrieved ?? 0);
  if (total === 0 || kind === 'duplicates' || kind === 'checks') return '';
  if (kind === 'import') return studies(total);
  if (kind === 'analyses') return count(total, 'analysis', 'analyses');
  const share = `${done.toLocaleString('en')} of ${total.toLocaleString('en')}`;
  if (kind === 'screening' && blinded) return `${share} ${isReviewer ? 'screened by you' : 'with a vote'}`;
  return `${share} ${DONE[kind]}`;
}

const shortfallText = (kind: Step['kind'], n: number) =>
  kind === 'fullTexts'
    ? `${count(n, 'study has', 'studies have')} no PDF. No work waits for ${n === 1 ? 'it' : 'them'}`
    : `${count(n, 'study is', 'studies are')} left. No work waits for ${n === 1 ? 'it' : 'them'}`;

/** For a step that lists no work. */
export function idleText(step: Step, skippedRecords = 0): string {
  const { kind, state, blinded, done, total, notRetrieved = 0, stageId, asImported } = step;
  if (notRetrieved > 0 && done === total && (state === 'done' || asImported))
    return `${studies(notRetrieved)} could not be retrieved`;
  if (asImported && kind === 'screening') return 'Imported with the review. Nothing was screened here';
  if (asImported && kind === 'fullTexts')
    return done === total ? 'Every study has its PDF' : 'Imported with the review. No PDF is needed';
  if (state === 'done' && kind === 'import' && skippedRecords > 0)
    return `${count(skippedRecords, 'unusable record was', 'unusable records were')} skipped`;
  if (state === 'done') return stageId && total === 0 ? 'No study reached this step' : 'Done';
  if (state === 'optional' && stageId) return shortfallText(kind, total - done);
  if (state === 'unknown') return 'Not checked yet';
  if (state === 'optional') return kind === 'duplicates' ? 'Not searched for duplicates' : 'No analysis yet';
  if (kind === 'extraction' && blinded) return 'Counts are hidden, because they would reveal votes';
  if (state === 'blinded') return 'Nothing for you now. Your colleagues’ part is hidden';
  return total > 0 ? 'Earlier steps may change this' : 'After the earlier steps';
}

export type Viewer = {
  isReviewer: boolean;
  /** They have the role, and the step's stage takes work. */
  mayReview: boolean;
  seesConflicts: boolean;
};

/** The page of a step that has nothing in the viewer's to-do list. */
export function idleAction(step: Step, viewer: Viewer): Action | undefined {
  const conflicts = viewer.seesConflicts ? { label: 'See the conflicts', path: 'conflicts' } : undefined;
  const list = { label: 'See the studies', path: `studies?stage=${step.stageId}` };
  const next = `next/${step.stageId}`;
  const mayReview = viewer.mayReview && step.state !== 'done';
  switch (step.kind) {
    case 'import':
      return { label: 'Import more', path: 'import' };
    case 'duplicates':
      return { label: 'Find duplicates', path: 'duplicates' };
    case 'screening':
      if (step.waiting.some(({ kind }) => kind === 'conflicts')) return conflicts;
      if (step.asImported) return list;
      if (viewer.isReviewer && step.done > 0) return { label: 'My votes', path: `votes/${step.stageId}` };
      return mayReview ? { label: 'Screen studies', path: next } : list;
    case 'fullTexts':
      return { label: 'See the full texts', path: 'full-texts' };
    case 'extraction':
      return mayReview && (step.total === 0 || step.done < step.total) ? { label: 'Extract data', path: next } : list;
    case 'comparison':
      return step.waiting.length > 0 && viewer.seesConflicts
        ? { label: 'See the comparisons', path: 'comparisons' }
        : list;
    case 'checks':
      return { label: 'See the checks', path: 'checks' };
    case 'analyses':
      return { label: step.total > 0 ? 'See the forest plot' : 'Create an analysis', path: 'analyses' };
  }
}

/** The unfinished steps of a stage, and those before it that can still change its studies. */
export function openAround(stage: Schemas['StageView'], stages: Schemas['StageView'][], steps: Step[]): Step[] {
  const chain = new Set([stage]);
  for (const { requiresInclude } of chain)
    for (const other of stages) if (requiresInclude && other.profileId === requiresInclude) chain.add(other);
  const matters = ({ kind, stageId }: Step) =>
    kind === 'import' ||
    kind === 'duplicates' ||
    (stageId === stage.id && kind !== 'fullTexts') ||
    (kind === 'screening' && [...chain].some(({ id }) => id === stageId));
  return steps.filter((step) => matters(step) && (step.waiting.length > 0 || step.partial));
}

/** A row of the overview for work that nobody has to do, or that was done elsewhere. */
export type PlainStep = { title: string; progress?: string; text: string; isDone?: boolean; action?: Action };

export function protocolStep({ question }: Schemas['ProtocolStatements'], mayEdit: boolean): PlainStep {
  return {
    title: 'Protocol',
    text: question ? 'The question is stated' : 'Optional: the question and the registration',
    isDone: Boolean(question),
    action: { label: question || !mayEdit ? 'See the protocol' : 'Write the protocol', path: 'protocol' },
  };
}

/** Stands for all steps that are `asImported`. */
export function importedStep(origin: Schemas['ProjectOrigin'], mayImport: boolean): PlainStep {
  const { fileName, importedAt, included, excluded, awaiting, ongoing } = origin;
  const others = Object.entries({ excluded, 'awaiting assessment': awaiting, ongoing }).filter(([, n]) => n > 0);
  return {
    title: 'Imported review',
    progress: [
      `${studies(included)} included`,
      ...others.map(([status, n]) => `${n.toLocaleString('en')}\u00a0${status}`),
    ].join(', '),
    text: `From ${fileName || 'a file'}, ${dateTime(importedAt)}. Nothing was screened here.`,
    isDone: true,
    action: mayImport ? { label: 'Import a new search', path: 'import' } : undefined,
  };
}

/** An outdated rating is a finding, so this is done only while the checks are clean. */
export function findingsStep(tables: Schemas['GradeTable'][], areChecksClean: boolean): PlainStep {
  const rows = tables.flatMap(({ definition, ratings }) =>
    definition.rows.map(({ id }) => ratings.some(({ rowId }) => rowId === id)),
  );
  const rated = rows.filter(Boolean).length;
  const isRated = rated > 0 && rated === rows.length;
  const isDone = isRated && areChecksClean;
  const progress = rows.length > 0 ? `${rated} of ${count(rows.length, 'outcome')} rated` : '';
  return {
    title: 'Summary of findings',
    progress,
    text: isDone
      ? 'Done'
      : isRated
        ? 'Earlier steps may change this'
        : 'Optional: the certainty of the evidence (GRADE)',
    isDone,
    action: { label: rated < rows.length ? 'Rate the certainty' : 'See the findings', path: 'findings' },
  };
}

/** A scoping review has this instead of the analyses and the summary of findings. */
export function synthesesStep(total: number): PlainStep {
  return {
    title: 'Counts and themes',
    progress: total > 0 ? count(total, 'synthesis', 'syntheses') : '',
    text: total > 0 ? 'They follow the final answers' : 'Optional: tables, charts and an evidence map',
    action: { label: total > 0 ? 'See the results' : 'Summarise the studies', path: 'analyses' },
  };
}

export const MANUSCRIPT_STEP: PlainStep = {
  title: 'Manuscript',
  text: 'Optional: the methods and results, as a Word file',
  action: { label: 'See the manuscript', path: 'manuscript' },
};
