import { useProject } from '../../api/context';
import type { PlainStep } from '../../rules/overview';

/** A step that has no waiting work, and never is anybody's turn. */
export function PlainRow({
  step: { title, progress, text, isDone, action },
  number,
}: {
  step: PlainStep;
  number: number;
}) {
  const { link } = useProject();
  return (
    <section class={`step is-${isDone ? 'done' : 'optional'}`}>
      <span class="step-mark" aria-hidden="true">
        {isDone ? '✓' : number}
      </span>
      <h2>{title}</h2>
      <div class="step-progress">
        <small>{progress}</small>
      </div>
      <div class="step-work">
        <p class="muted">{text}</p>
      </div>
      {action && (
        <a class="button" href={link(action.path)}>
          {action.label}
        </a>
      )}
    </section>
  );
}
