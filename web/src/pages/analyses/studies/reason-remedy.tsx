import { useProject } from '../../../api/context';
import type { StudyProps } from '../result/use-result';
import { CorrectButton } from '../sources/correct-button';

/** The setting that would bring a study in. */
const EDITS: Record<string, string> = {
  highRisk: 'Change this rule',
  notJudged: 'Choose the judgements that apply',
  otherDirection: 'Change the outcome or measure',
  otherMeasure: 'Change the measure',
  otherScore: 'Change the measure or score',
  otherSubgroup: 'Change the subgroups',
  otherUnit: 'Change the measure',
  outsideWindow: 'Change the times',
  staleRestriction: 'Change the restriction',
  tooMany: 'Narrow the analysis',
  unanswered: 'Change the restriction',
};

/** Leads to the page that resolves a reason. */
export function ReasonRemedy({ result: { analysis }, study }: StudyProps) {
  const { link } = useProject();
  const { id, reason = '', needsAttention, obstacles } = study;
  const lacksAnswers = ['noGold', 'notJudged', 'notSought', 'notTaken'].includes(reason);
  const mayBeMisread =
    needsAttention && obstacles.length === 0 && !['needsChoice', 'tooMany', 'unknownChange'].includes(reason);
  return (
    <>
      {lacksAnswers && (
        <a class="button" href={`${link('studies', id)}?tab=answers`}>
          Open the study
        </a>
      )}
      {reason === 'noGold' && (
        <a class="button" href={link('comparisons')}>
          Compare and finalise extractions
        </a>
      )}
      {!lacksAnswers && mayBeMisread && (
        <CorrectButton analysis={analysis} study={id}>
          Correct its answers
        </CorrectButton>
      )}
      {(reason === 'oneSide' || reason === 'otherComparison') && (
        <a class="button" href={link(`arms?analysis=${analysis.id}`)}>
          Check its arms
        </a>
      )}
      {reason === 'unsortedOutcome' && (
        <a class="button" href={link(`outcomes?analysis=${analysis.id}`)}>
          Group all outcomes
        </a>
      )}
      {EDITS[reason] && (
        <a class="button" href={link('analyses', analysis.id, 'edit')}>
          {EDITS[reason]}
        </a>
      )}
    </>
  );
}
