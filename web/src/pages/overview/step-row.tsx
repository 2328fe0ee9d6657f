import { useProject } from '../../api/context';
import { idleAction, idleText, progressText, waitingText, type Step } from '../../rules/overview';
import { isOfStep, type Todo } from '../../rules/todo';
import { Button } from '../../ui/controls';
import { useAction } from '../../ui/hooks';
import { ErrorNote } from '../../ui/layout';

type Props = { step: Step; number: number; title: string; todo: Todo[]; skippedRecords?: number };

export function StepRow({ step, number, title, todo, skippedRecords }: Props) {
  const { api, stages, archived, link, hasRole } = useProject();
  const dismissal = useAction();
  const stage = stages.find(({ id }) => id === step.stageId);
  const mayReview = hasRole('reviewer') && !archived && stage?.status === 'Active' && stage.source !== 'external';
  const isYours = todo.some((item) => isOfStep(item, step));
  const viewer = { isReviewer: hasRole('reviewer'), mayReview, seesConflicts: hasRole('admin', 'reconciler') };
  const action = isYours ? undefined : idleAction(step, viewer);
  // A draft is in the to-do list, but in no step's totals.
  const state = isYours ? 'yours' : step.state === 'yours' ? 'later' : step.state;
  const { missingFiles = [] } = step;
  const others = waitingText(step, 'others');
  const nobody = waitingText(step, 'nobody');
  return (
    <section class={`step is-${state}`}>
      <span class="step-mark" aria-hidden="true">
        {state === 'done' ? '✓' : number}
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
        {isYours && <p>In your to-do list</p>}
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
        {nobody && <p>No member can do this yet: {nobody}</p>}
        {!isYours && !others && !nobody && (
          <p class="muted">
            {step.state === 'yours' ? 'After the work in your to-do list' : idleText(step, skippedRecords)}
          </p>
        )}
      </div>
      {action && (
        <a class="button" href={link(action.path)}>
          {action.label}
        </a>
      )}
    </section>
  );
}
