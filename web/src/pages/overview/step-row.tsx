import { useProject } from '../../api/context';
import { idleText, progressText, stepAction, waitingText, withUnfinished, type Step } from '../../rules/overview';
import { Button } from '../../ui/controls';
import { useAction } from '../../ui/hooks';
import { ErrorNote } from '../../ui/layout';
import type { OwnForm } from './use-own-forms';

type Props = { step: Step; number: number; title: string; ownForms: OwnForm[]; skippedRecords?: number };

export function StepRow({ step: counted, number, title, ownForms, skippedRecords }: Props) {
  const { api, stages, archived, link, hasRole } = useProject();
  const dismissal = useAction();
  const stage = stages.find(({ id }) => id === counted.stageId);
  const mayReview = hasRole('reviewer') && !archived && stage?.status === 'Active' && stage.source !== 'external';
  const own = mayReview && counted.kind === 'extraction' ? ownForms.filter((form) => form.stage === stage.id) : [];
  const step = withUnfinished(counted, new Set(own.map(({ study }) => study)).size);
  const action = stepAction(step, {
    isReviewer: hasRole('reviewer'),
    mayReview,
    seesConflicts: hasRole('admin', 'reconciler'),
    unfinished: own[0]?.study,
  });
  const yours = waitingText(step, 'forYou');
  const { missingFiles = [] } = step;
  const others = waitingText(step, 'forOthers');
  return (
    <section class={`step is-${step.state}`}>
      <span class="step-mark" aria-hidden="true">
        {step.state === 'done' ? '✓' : number}
      </span>
      <h2>{title}</h2>
      <div class="step-progress">
        <small>{progressText(step, hasRole('reviewer'))}</small>
        {stage && step.total > 0 && (
          <div class="bar">
            <i
              class={step.state === 'done' ? 'good' : 'info'}
              style={{ width: `${(100 * step.done) / step.total}%` }}
            />
          </div>
        )}
      </div>
      <div class="step-work">
        {yours && (
          <p>
            <b>For you:</b> {yours}
          </p>
        )}
        {missingFiles.length > 0 && (
          <p>
            <b>Not imported:</b> {missingFiles.join(', ')}{' '}
            {!archived && (
              <Button
                action={dismissal}
                kind="quiet"
                onClick={() => api.post('/missing-files/dismiss', {}, { names: missingFiles })}
              >
                Dismiss
              </Button>
            )}
          </p>
        )}
        <ErrorNote error={dismissal.error} />
        {others && (
          <p class="muted">
            {stage ? 'For others' : 'Waiting'}: {others}
          </p>
        )}
        {step.waiting.length === 0 && <p class="muted">{idleText(step, skippedRecords)}</p>}
      </div>
      {action && (
        <a class={`button ${yours ? 'primary' : ''}`} href={link(action.path)}>
          {action.label}
        </a>
      )}
    </section>
  );
}
