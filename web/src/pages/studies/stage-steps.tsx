import { HiddenNote } from '../../components/blinding/hidden-note';
import type { Stage, Study } from '../../components/study/filters';
import { screeningIn } from '../../components/study/status';
import { StageStep } from './stage-step';

function hiddenIn(study: Study, stage: Stage): string {
  const form = study.forms.find(({ formId }) => formId === stage.formId);
  return [screeningIn(study, stage)?.hidden && 'votes', form?.hidden && 'answers'].filter(Boolean).join(' and ');
}

/** The study's way through these stages, and what blinding hides there. */
export function StageSteps({ stages, study }: { stages: Stage[]; study: Study }) {
  if (stages.length === 0) return null;
  return (
    <>
      <ol class="stage-steps" aria-label="Stages">
        {stages.map((stage) => (
          <StageStep key={stage.id} stage={stage} study={study} />
        ))}
      </ol>
      {stages
        .filter((stage) => hiddenIn(study, stage))
        .map((stage) => (
          <HiddenNote
            key={stage.id}
            what={`Your colleagues’ ${hiddenIn(study, stage)}`}
            stage={stage.id}
            study={study.id}
          />
        ))}
    </>
  );
}
