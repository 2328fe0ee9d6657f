import { useProject } from '../../api/context';
import { stepTitle, waitingText, type Step } from '../../rules/overview';
import { isOfStep, type Todo } from '../../rules/todo';
import { Note } from '../../ui/layout';

const needsReconciler = ({ kind, forNobody }: Step['waiting'][number]) =>
  !forNobody || kind === 'conflicts' || kind === 'comparisons';

/** For an administrator: the work that no member can do, and the ways out. */
export function StuckWork({ steps, todo }: { steps: Step[]; todo: Todo[] }) {
  const { link } = useProject();
  // Nothing else helps until those are freed.
  const hasLeftForms = (step: Step) => todo.some((item) => item.kind === 'leftForms' && isOfStep(item, step));
  return (
    <>
      {steps
        .filter((step) => waitingText(step, 'nobody') && !hasLeftForms(step))
        .map((step) => (
          <Note key={`${step.kind} ${step.stageId}`} tone="warn">
            <p>
              <b>{stepTitle(step, steps)}:</b> {waitingText(step, 'nobody')}, and no member can do that.{' '}
              <a href={link('team')}>
                {step.waiting.every(needsReconciler) ? 'Invite or appoint a Resolver' : 'Invite another reviewer'}
              </a>
              , or <a href={link('stages', step.stageId!)}>change the team size</a> to go on without one.
            </p>
          </Note>
        ))}
    </>
  );
}
