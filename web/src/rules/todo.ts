// Where each item of the to-do list is finished. The daemon decides what is in the list.
import type { Schemas } from '@evidenced/client';
import { WORK, type Action, type Step } from './overview';

export type Todo = Schemas['TodoItem'];

/** `place` is the path of the tab whose badge counts the item. */
type Remedy = Action & { place: string };

const onTab = (label: string, place: string, path = place): Remedy => ({ label, place, path });

export function remedyOf({ kind, step, stageId, studyId, investigatorId }: Todo): Remedy {
  switch (kind) {
    case 'firstImport':
    case 'missingFiles':
      return onTab('Import a search', 'import');
    case 'operation': // nobody's to-do, because the server does it
      return onTab('See the progress', step === 'import' ? 'import' : 'duplicates');
    case 'unsearched':
      return onTab('Find duplicates', 'duplicates');
    case 'pairs':
      return onTab('Check the pairs', 'duplicates');
    case 'unpublished':
      return onTab('Open forms and criteria', 'forms');
    case 'external':
      return onTab('Finish moving in', 'move-in', `move-in/${stageId}`);
    case 'votes':
      return onTab('Screen studies', 'screening', `next/${stageId}`);
    case 'conflicts':
      return onTab('Resolve conflicts', 'conflicts');
    case 'fullTexts':
      return onTab('Add full texts', 'full-texts');
    case 'leftForms':
      return onTab('Free their forms', 'team', `team?leaving=${investigatorId}&stays=true`);
    case 'unfinished':
      return onTab('Finish your form', 'extraction', studyId && `extract/${stageId}/${studyId}`);
    case 'additions':
      return onTab('Add what is new', 'extraction', `additions/${stageId}`);
    case 'forms':
      return onTab('Extract data', 'extraction', `next/${stageId}`);
    case 'comparisons':
      return onTab('Compare', 'comparisons');
    case 'queries':
      return onTab('See the queries', 'queries');
    case 'corrections':
    case 'outdated':
    case 'findings':
      return onTab('See the checks', 'checks');
    case 'ratings':
      return onTab('Review the ratings', 'findings');
    case 'changeRequests':
      return onTab('See the requests', 'changes');
    case 'frozen':
      return onTab('Reopen the stage', 'stages');
    case 'unopened':
      return onTab('Open a batch', 'stages', `stages/${stageId}`);
  }
}

export const isOfStep = ({ step, stageId }: Todo, other: Step): boolean =>
  step === other.kind && stageId === other.stageId;

export const todoText = (item: Todo, step: Step): string => WORK[item.kind](item.count, step);

/** The numbers for the badges, by the path of a tab. */
export function countsByPlace(todo: Todo[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const item of todo) {
    const { place } = remedyOf(item);
    counts[place] = (counts[place] ?? 0) + item.count;
  }
  return counts;
}

/** The stage, if votes in it are all the screening in the list. One with a form would open that too. */
export function onlyQueue({ todo, steps }: Schemas['Overview']): string | undefined {
  const [first, ...others] = todo.filter(({ step }) => step === 'screening');
  const hasForm = steps.some(({ kind, stageId }) => kind === 'extraction' && stageId === first?.stageId);
  return first?.kind === 'votes' && others.length === 0 && !hasForm ? first.stageId : undefined;
}
