import { useProject } from '../../api/context';
import type { Stage, Study } from '../../components/study/filters';
import { useHasImportedAnswers } from '../../components/study/imported-answers';
import { isIn, statusIn } from '../../components/study/status';
import { Icon } from '../../ui/icon';
import { formsText, stageLinks, votesText } from './stage-state';

const SIGNS = { good: 'check', bad: 'cross', warn: 'question', info: 'clock' } as const;

/** The study's state in one stage, and the ways into its work there. */
export function StageStep({ stage, study }: { stage: Stage; study: Study }) {
  const { link, hasRole } = useProject();
  const { label, tone } = statusIn(study, stage);
  const hasImportedAnswers = useHasImportedAnswers(study, stage.formId);
  const work = [votesText(study, stage), formsText(study, stage, hasImportedAnswers)].filter(Boolean).join(' ');
  return (
    <li class={tone}>
      <h2>{stage.name}</h2>
      <b>
        {tone && <Icon name={SIGNS[tone]} />} {label}
      </b>
      <small>
        {work} {work && !isIn(study, stage) && 'This work is kept, and counts again if the study returns.'}
      </small>
      <div class="row">
        {stageLinks(study, stage, hasRole).map(({ page, label: text }) => (
          <a href={link(page, stage.id, study.id)}>{text}</a>
        ))}
      </div>
    </li>
  );
}
