// The overview's steps in a reviewer's words.
import type { Schemas } from '@evidenced/client';
import { count, dateTime } from './format';

export type Step = Schemas['OverviewStep'];
type Kind = Schemas['WaitingKind'];
export type Action = { label: string; path: string };

const studies = (n: number) => count(n, 'study', 'studies');

export const WORK: Record<Kind, (n: number, step: Pick<Step, 'kind' | 'partial' | 'checking'>) => string> = {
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
  additions: (n) => `${studies(n)} with additions to answer`,
  forms: (n) => `${studies(n)} to extract`,
  comparisons: (n, { checking }) => `${studies(n)} to ${checking ? 'check' : 'compare'}`,
  queries: (n) => `${studies(n)} with a query`,
  corrections: (n) => `${count(n, 'correction')} not handed in`,
  outdated: (n) => `${studies(n)} whose final answers need another look`,
  changeRequests: (n) => `${count(n, 'change request')} to decide`,
  frozen: (n, { kind }) => `${studies(n)} ${kind === 'screening' ? 'undecided' : 'unfinished'} in a completed stage`,
  unopened: (n) => `${studies(n)} still to open`,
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

/** Whether the studies of every stage of this kind are counted. Only corrections and problems then wait for the checks. */
export const isCounted = ({ steps }: Schemas['Overview'], kind: 'screening' | 'extraction'): boolean =>
  !steps.some((step) => step.kind === kind && step.partial);

/** For a review that came from a file. */
export function importedText({
  fileName,
  importedAt,
  included,
  excluded,
  awaiting,
  ongoing,
}: Schemas['ProjectOrigin']): string {
  const others = Object.entries({ excluded, 'awaiting assessment': awaiting, ongoing }).filter(([, n]) => n > 0);
  const counts = [
    `${studies(included)} included`,
    ...others.map(([status, n]) => `${n.toLocaleString('en')}\u00a0${status}`),
  ];
  return `From ${fileName || 'a file'}, ${dateTime(importedAt)}: ${counts.join(', ')}. Nothing was screened here.`;
}
