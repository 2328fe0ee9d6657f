// What a study's page says about one stage, from what the server lets the user see.
import type { Schemas } from '@evidenced/client';
import type { Stage, Study } from '../../components/study/filters';
import { isIn, screeningIn } from '../../components/study/status';
import type { Project } from '../../api/context';
import { count, words } from '../../rules/format';
import { choiceOf } from '../../rules/vote';

const ORIGINS: Record<string, string> = { consensus: 'By consensus.', overrule: 'Overruled.' };

/** How a result came about that the votes did not give. */
export const decisionText = ({ origin }: NonNullable<Schemas['ScreeningView']['adjudication']>): string =>
  ORIGINS[origin ?? ''] ?? 'By a third person.';

export function votesText(study: Study, stage: Stage): string | undefined {
  const screening = screeningIn(study, stage);
  if (!stage.profileId || !(isIn(study, stage) || screening)) return undefined;
  const isImported = screening?.outcome?.adjudicationId !== undefined && screening.outcome.inputs.length === 0;
  const votes = isImported ? 'Imported with the project.' : `${count(screening?.voteCount ?? 0, 'vote')}.`;
  return screening?.own ? `${votes} Yours: ${choiceOf(screening.own)}.` : votes;
}

/** Which reason counts, if the reviewers gave several. */
export function reasonChoiceText(study: Study, stage: Stage): string | undefined {
  const { reasonsDiffer, outcome } = screeningIn(study, stage) ?? {};
  if (!reasonsDiffer) return undefined;
  const why = outcome?.adjudicationId ? '' : ', which comes first on the list';
  return `The reviewers’ reasons differ. PRISMA takes this one${why}.`;
}

export function formsText(study: Study, stage: Stage, hasImportedAnswers: boolean): string | undefined {
  const form = study.forms.find(({ formId }) => formId === stage.formId);
  if (!stage.formId || !(isIn(study, stage) || form)) return undefined;
  const completed = `${form?.completed ?? 0} completed.`;
  if (!form?.own) return completed;
  if (hasImportedAnswers) return `${completed} One was imported with the project.`;
  return `${completed} Yours: ${words(form.own.state).toLowerCase()}.`;
}

/** `isRare` for what changes finished work. */
type StageLink = { page: string; label: string; isRare?: boolean };

/** The ways into the study's work in this stage. `page` is followed by the stage and the study. */
export function stageLinks(study: Study, stage: Stage, hasRole: Project['hasRole']): StageLink[] {
  if (!isIn(study, stage)) return [];
  const { outcome, own, enoughVotes } = screeningIn(study, stage) ?? {};
  const isDecided = (result?: string) => result === 'Included' || result === 'Excluded';
  const isResolved =
    outcome?.adjudicationId !== undefined && outcome.inputs.length > 0 && !isDecided(outcome.candidateResult);
  const reviews = hasRole('reviewer');
  // Without the outcome, a tie-break is not offered here. The queue brings it.
  const lacksVotes = outcome ? outcome.inputs.length < outcome.needed : !enoughVotes;
  const isOpen = lacksVotes && stage.status !== 'Completed';
  const links: [page: string, label: string, isOffered: unknown, isRare?: boolean][] = [
    ['screen', own ? 'Change my vote' : 'Vote', stage.profileId && reviews && (own || isOpen), Boolean(own)],
    ['adjudicate', 'Overrule', hasRole('admin') && !isResolved && isDecided(outcome?.finalResult), true],
    ['adjudicate', 'Change the decision', isResolved, true],
    ['adjudicate', 'Resolve', hasRole('admin', 'reconciler') && outcome?.finalResult === 'Conflict'],
    ['extract', 'Open the form', stage.formId && reviews],
    ['changes', 'Request a change', stage.status === 'Completed' && reviews],
  ];
  return links.filter(([, , isOffered]) => isOffered).map(([page, label, , isRare]) => ({ page, label, isRare }));
}
