// Where each item of the to-do list is finished. The daemon decides what is in the list.
import type { Schemas } from '@evidenced/client';
import { WORK, type Action, type Step } from './overview';

export type Todo = Schemas['TodoItem'];

/** `place` is the path of the page whose badge counts the item. */
type Remedy = Action & { place: string };

const onPage = (label: string, place: string, path = place): Remedy => ({ label, place, path });

/** Only the label depends on the overview's `steps`. */
export function remedyOf(item: Todo, steps: Step[] = []): Remedy {
  const { kind, step, stageId, studyId, investigatorId } = item;
  switch (kind) {
    case 'firstImport':
    case 'missingFiles':
      return onPage('Import a search', 'import');
    case 'operation': // nobody's to-do, because the server does it
      return onPage('See the progress', step === 'import' ? 'import' : 'duplicates');
    case 'unsearched':
      return onPage('Find duplicates', 'duplicates');
    case 'pairs':
      return onPage('Check the pairs', 'duplicates');
    case 'unpublished':
      return step === 'screening'
        ? onPage('Open the criteria', 'protocol', 'protocol?section=criteria')
        : onPage('Open the forms', 'forms');
    case 'external':
      return onPage('Finish moving in', 'move-in', `move-in/${stageId}`);
    case 'votes':
      return onPage('Screen studies', 'screening', `next/${stageId}`);
    case 'conflicts':
      return onPage('Resolve conflicts', 'conflicts');
    case 'fullTexts':
      return onPage('Add full texts', 'full-texts');
    case 'leftForms':
      return onPage('Pass on their forms', 'team', `team?leaving=${investigatorId}&stays=true`);
    case 'unfinished':
      return onPage('Finish your form', 'my-forms', studyId && `extract/${stageId}/${studyId}`);
    case 'additions':
      return onPage('Add what is new', 'extraction', `additions/${stageId}`);
    case 'forms':
      return onPage('Extract data', 'extraction', `next/${stageId}`);
    case 'comparisons':
      return onPage(steps.some((each) => isOfStep(item, each) && each.checking) ? 'Check' : 'Compare', 'comparisons');
    case 'queries':
      return onPage('See the queries', 'inbox');
    case 'corrections':
    case 'outdated':
    case 'findings':
      return onPage('See the checks', 'checks');
    case 'ratings':
      return onPage('Review the ratings', 'findings');
    case 'changeRequests':
      return onPage('See the requests', 'inbox');
    case 'frozen':
      return onPage('Reopen the stage', 'stages', `stages/${stageId}`);
    case 'unopened':
      return onPage('Open more studies', 'stages', `stages/${stageId}`);
  }
}

export const isOfStep = ({ step, stageId }: Todo, other: Step): boolean =>
  step === other.kind && stageId === other.stageId;

export const todoText = (item: Todo, step: Step): string =>
  (item.kind === 'unopened' ? 'The pilot is done: ' : '') + WORK[item.kind](item.count, step);

/** The numbers for the badges, by the path of a page. */
export function countsByPlace(todo: Todo[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const item of todo) {
    const { place } = remedyOf(item);
    counts[place] = (counts[place] ?? 0) + item.count;
  }
  return counts;
}

/** What opening each menu entry leads to, most urgent first. */
const ENTRY_WORK: Record<'screening' | 'extraction', Todo['kind'][]> = {
  screening: ['unopened', 'votes', 'conflicts'],
  extraction: ['unfinished', 'additions', 'forms', 'comparisons'],
};

/** The page of the next piece of work, if any waits for the user. */
export function nextWorkPath(todo: Todo[], entry: keyof typeof ENTRY_WORK): string | undefined {
  const [first] = ENTRY_WORK[entry].flatMap((kind) =>
    todo.filter((item) => item.kind === kind && (kind !== 'unopened' || item.step === entry)),
  );
  return first && remedyOf(first).path;
}

export function overviewAfterVote(overview: Schemas['Overview'], stage: string): Schemas['Overview'] {
  const todo = overview.todo
    .map((item) => (item.kind === 'votes' && item.stageId === stage ? { ...item, count: item.count - 1 } : item))
    .filter(({ count }) => count > 0);
  return { ...overview, todo };
}

export function progressAfterVote(progress: Schemas['StageProgress']): Schemas['StageProgress'] {
  const own = progress.ownScreening;
  return { ...progress, ownScreening: own && { ...own, screened: own.screened + 1, left: Math.max(0, own.left - 1) } };
}
