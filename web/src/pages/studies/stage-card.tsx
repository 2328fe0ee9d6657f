import { useProject } from '../../api/context';
import { HiddenNote } from '../../components/blinding/hidden-note';
import { choiceOf } from '../../rules/vote';
import { count, words } from '../../rules/format';
import { Card } from '../../ui/layout';
import type { Stage, Study } from '../../components/study/filters';
import { useHasImportedAnswers } from '../../components/study/imported-answers';
import { isIn, screeningIn } from '../../components/study/status';
import { StatusBadge } from '../../components/study/status-badge';

type Props = { stage: Stage; study: Study; linksToAnswers?: boolean };

/** The study's state in one stage, and the ways into its work there. */
export function StageCard({ stage, study, linksToAnswers }: Props) {
  const { link, hasRole } = useProject();
  const screening = screeningIn(study, stage);
  const result = screening?.outcome?.finalResult;
  const isImported = screening?.outcome?.adjudicationId !== undefined && screening.outcome.inputs.length === 0;
  const isSettled =
    !isImported &&
    screening?.outcome?.adjudicationId !== undefined &&
    !['Included', 'Excluded'].includes(screening.outcome.candidateResult);
  const form = study.forms.find(({ formId }) => formId === stage.formId);
  const hasImportedAnswers = useHasImportedAnswers(study, stage.formId);
  const own =
    form?.own &&
    (hasImportedAnswers ? 'One was imported with the project.' : `Yours: ${words(form.own.state).toLowerCase()}.`);
  const hidden = [screening?.hidden && 'votes', form?.hidden && 'answers'].filter(Boolean).join(' and ');
  const isOpen = isIn(study, stage);
  const linkTo = (page: string, text: string, isAllowed: boolean) =>
    isOpen && isAllowed && <a href={link(page, stage.id, study.id)}>{text}</a>;
  return (
    <Card title={stage.name} actions={<StatusBadge study={study} stage={stage} />}>
      {stage.profileId && (isOpen || screening) && (
        <p class="row">
          <span>
            {isImported && 'Imported with the project. '}
            {count(screening?.voteCount ?? 0, 'vote')}. {screening?.own && `Yours: ${choiceOf(screening.own)}.`}
          </span>
          {linkTo('screen', screening?.own ? 'Change' : 'Vote', hasRole('reviewer'))}
          {linkTo(
            'adjudicate',
            'Overrule',
            hasRole('admin') && !isSettled && (result === 'Included' || result === 'Excluded'),
          )}
          {linkTo('adjudicate', 'Change the decision', isSettled)}
          {linkTo('adjudicate', 'Resolve', hasRole('admin', 'reconciler') && result === 'Conflict')}
        </p>
      )}
      {stage.formId && (isOpen || form) && (
        <p class="row">
          <span>
            {form?.completed ?? 0} completed. {own}
          </span>
          {linkTo('extract', 'Open the form', hasRole('reviewer'))}
          {linksToAnswers && form && <a href={`${link('studies', study.id)}?tab=answers`}>See the answers</a>}
        </p>
      )}
      {hidden && <HiddenNote what={`Your colleagues’ ${hidden}`} stage={stage.id} study={study.id} />}
      {!isOpen && (screening || form) && <small>This work is kept, and counts again if the study returns.</small>}
    </Card>
  );
}
