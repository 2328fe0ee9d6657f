// The overview's steps as a funnel. What the daemon hides from the viewer has no number here. Pure.
import type { Schemas } from '@evidenced/client';
import { count } from './format';
import { stepTitle, type Step } from './overview';
import { isOfStep } from './todo';

type Overview = Schemas['Overview'];

export type FunnelStep = {
  title: string;
  /** The page that it opens. */
  path: string;
  /** Both are undefined while they are hidden or not counted. */
  done?: number;
  total?: number;
  /** Follows `done`, such as "of 32". */
  unit?: string;
  captions: string[];
  /** The overview's steps whose work it shows. */
  steps: Step[];
};

const printed = (n: number) => n.toLocaleString('en');
const studies = (n: number) => count(n, 'study', 'studies');
const stated = (...captions: (string | false | undefined)[]) =>
  captions.filter((text): text is string => Boolean(text));
const share = ({ done, total, partial }: Step) => (partial ? {} : { done, total, unit: `of ${printed(total)}` });

function recordsStep({ steps, todo, review }: Overview): FunnelStep[] {
  const imports = steps.find(({ kind }) => kind === 'import');
  const duplicates = steps.find(({ kind }) => kind === 'duplicates');
  if (!imports || !duplicates) return [];
  const { imports: importCount = 0, skippedRecords = 0 } = review ?? {};
  const isUnsearched = duplicates.state === 'optional' && !duplicates.asImported;
  const captions = stated(
    imports.total > 0 && (isUnsearched ? 'Not searched for duplicates' : 'Merged duplicates count once'),
    skippedRecords > 0 && `${count(skippedRecords, 'unusable record was', 'unusable records were')} skipped`,
  );
  // The stages count the records, and there may be none that is counted.
  const total = imports.total > 0 || todo.some(({ kind }) => kind === 'firstImport') ? imports.total : undefined;
  const unit = importCount > 0 ? `after ${count(importCount, 'import')}` : undefined;
  return [
    {
      title: 'Records',
      path: 'import',
      done: total,
      total,
      unit,
      captions,
      steps: [imports, duplicates],
    },
  ];
}

function fullTextCaptions(step?: Step): string[] {
  if (!step) return [];
  const { state, asImported, done, total, notRetrieved = 0 } = step;
  return stated(
    notRetrieved > 0 && `${studies(notRetrieved)} could not be retrieved`,
    state === 'optional' && !asImported && done < total && `${count(total - done, 'study has', 'studies have')} no PDF`,
  );
}

const decisionsOf = ({ review }: Overview, step?: Step) =>
  review?.stages.find(({ stageId }) => stageId === step?.stageId)?.screening;

const ofStage = ({ steps }: Overview, kind: Step['kind'], { stageId }: Step) =>
  steps.find((step) => step.kind === kind && step.stageId === stageId);

function screeningStep(overview: Overview, step: Step, isReviewer: boolean): FunnelStep {
  const fullTexts = ofStage(overview, 'fullTexts', step);
  const decisions = decisionsOf(overview, step);
  const captions = stated(
    step.asImported && 'Imported with the review',
    step.blinded && (isReviewer ? 'Screened by you' : 'Have a vote'),
    step.total > 0 && decisions && `${printed(decisions.excluded)} excluded`,
  );
  return {
    title: stepTitle(step, overview.steps),
    path: `studies?stage=${step.stageId}`,
    ...share(step),
    captions: [...captions, ...fullTextCaptions(fullTexts)],
    steps: fullTexts ? [fullTexts, step] : [step],
  };
}

function includedStep(overview: Overview, last?: Step): FunnelStep[] {
  const included = decisionsOf(overview, last)?.included;
  if (included === undefined) return [];
  const unit = included === 1 ? 'report' : 'reports';
  return [{ title: 'Included', path: 'included', done: included, total: included, unit, captions: [], steps: [] }];
}

/**
 * A study leaves the step's `done` while additions or corrections wait, although its final answers are still pooled.
 * So `done` is never called "finalised": the caption counts what is left. A queried study has been finalised.
 * A study that waits for a check may be final already, so it is counted apart.
 */
function finalisedCaptions({ done, total, waiting, checking }: Step): string[] {
  const waitingFor = (wanted: Step['waiting'][number]['kind']) => {
    const work = waiting.find(({ kind }) => kind === wanted);
    return work ? work.forYou + work.forOthers + (work.forNobody ?? 0) : 0;
  };
  const unchecked = checking ? waitingFor('comparisons') : 0;
  const left = total - done - waitingFor('queries') - unchecked;
  const captions = stated(
    left > 0 && `${printed(left)} to finalise`,
    unchecked > 0 && `${printed(unchecked)} to check`,
  );
  return captions.length > 0 ? captions : [`${printed(total)} finalised`];
}

function extractionStep(overview: Overview, step: Step): FunnelStep {
  const comparison = ofStage(overview, 'comparison', step);
  const fullTexts = ofStage(overview, 'screening', step) ? undefined : ofStage(overview, 'fullTexts', step);
  const captions = stated(
    step.blinded && 'Counts are hidden, because they would reveal votes',
    ...(comparison && comparison.total > 0 ? finalisedCaptions(comparison) : []),
  );
  return {
    title: stepTitle(step, overview.steps),
    path: `studies?stage=${step.stageId}`,
    ...(step.blinded ? {} : share(step)),
    captions: [...captions, ...fullTextCaptions(fullTexts)],
    steps: [fullTexts ?? [], step, comparison ?? []].flat(),
  };
}

export function funnelOf(overview: Overview, isReviewer: boolean): FunnelStep[] {
  const screenings = overview.steps.filter(({ kind }) => kind === 'screening');
  return [
    ...recordsStep(overview),
    ...screenings.map((step) => screeningStep(overview, step, isReviewer)),
    ...includedStep(overview, screenings.at(-1)),
    ...overview.steps.filter(({ kind }) => kind === 'extraction').map((step) => extractionStep(overview, step)),
  ];
}

/** Its share of the to-do list, so that the funnel and the menu agree. */
export const ownWorkOf = ({ steps }: FunnelStep, { todo }: Overview): number =>
  todo.filter((item) => steps.some((step) => isOfStep(item, step))).reduce((sum, { count }) => sum + count, 0);

/** For a step in which no work is listed. */
export function idleText({ steps }: FunnelStep): string {
  if (steps.some(({ state }) => state === 'unknown')) return 'Not checked yet';
  return steps.some(({ state }) => state === 'blinded' || state === 'yours')
    ? 'Nothing waits for you'
    : 'Nothing waits';
}

const MOST_IN_PROPORTION = 100;

/** From 0 to 1. Thousands shrink to a dozen, so a large review is drawn by square roots. */
export function heightOf(total: number, largest: number): number {
  if (largest === 0) return 0;
  return largest > MOST_IN_PROPORTION ? Math.sqrt(total / largest) : total / largest;
}
