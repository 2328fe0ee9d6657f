import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { stepTitle } from '../../rules/overview';
import { isOfStep, remedyOf, todoText, type Todo } from '../../rules/todo';

/** `items` are some or all of the overview's. */
export function TodoList({ items, overview: { steps, complete } }: { items: Todo[]; overview: Schemas['Overview'] }) {
  const { link } = useProject();
  const rows = items.map((item) => ({ item, step: steps.find((step) => isOfStep(item, step))!, ...remedyOf(item) }));
  return (
    <div class="card todo" aria-busy={!complete}>
      <h2 id="todo-title">To do</h2>
      {rows.length === 0 && <p class="muted">{complete ? 'Nothing waits for you.' : 'Checking the review…'}</p>}
      {rows.length > 0 && (
        <ol aria-labelledby="todo-title">
          {rows.map(({ item, step, label, path }, at) => (
            <li key={`${item.kind} ${item.step} ${item.stageId} ${item.investigatorId}`} data-kind={item.kind}>
              <section>
                <h3>{stepTitle(step, steps)}</h3>
                <p>{todoText(item, step)}</p>
                <a class={at === 0 ? 'button primary' : 'button'} href={link(path)}>
                  {label}
                </a>
              </section>
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}
