import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useLinkOffers } from '../../components/prisma/use-link-offers';
import { count } from '../../rules/format';
import type { Suggestion } from '../../rules/next-steps';
import { stepTitle } from '../../rules/overview';
import { isOfStep, remedyOf, todoText, type Todo } from '../../rules/todo';
import { Icon, type IconName } from '../../ui/icon';

const STEP_ICONS: Record<Todo['step'], IconName> = {
  import: 'upload',
  duplicates: 'duplicates',
  screening: 'screening',
  fullTexts: 'paper',
  extraction: 'extraction',
  comparison: 'conflict',
  checks: 'warning',
  analyses: 'results',
};

const BEFORE_EXTRACTION: Todo['step'][] = ['import', 'duplicates', 'screening', 'fullTexts'];
const LINKS = 'links' as const;

type Props = { overview: Schemas['Overview']; suggestions?: Suggestion[] };

/** Each row is one link. The first is the page's next step, and looks like a button. */
export function TodoList({ overview: { steps, todo, complete }, suggestions = [] }: Props) {
  const { link, hasRole } = useProject();
  const extracts = steps.some(({ kind, total }) => kind === 'extraction' && total > 0);
  const trials = useLinkOffers(hasRole('admin') && extracts).value?.total ?? 0;
  // Linking comes before extraction, which would otherwise be done twice.
  const earlier = todo.filter(({ step }) => BEFORE_EXTRACTION.includes(step));
  const rows = trials > 0 ? [...earlier, LINKS, ...todo.filter((item) => !earlier.includes(item))] : todo;
  const isFinished = steps.some(({ kind, state }) => kind === 'checks' && state === 'done');
  const action = (label: string, path: string, isFirst: boolean) => (
    <a class={isFirst ? 'button primary' : 'onward'} href={link(path)} aria-label={label} title={label}>
      {isFirst ? label : <Icon name="right" />}
    </a>
  );
  const tile = (icon: IconName) => (
    <span class="tile">
      <Icon name={icon} />
    </span>
  );
  return (
    <div class="todo" aria-busy={!complete}>
      <h2 id="todo-title">To do</h2>
      {rows.length === 0 && (
        <p class="muted">
          {!complete
            ? 'Checking the review…'
            : isFinished
              ? 'Nothing is waiting, and the checks are clean.'
              : 'Nothing waits for you.'}
        </p>
      )}
      <ol aria-labelledby="todo-title">
        {rows.map((item, at) => {
          if (item === LINKS)
            return (
              <li key={LINKS} data-kind={LINKS}>
                <section>
                  {tile('link')}
                  <div>
                    <h3>Reports of one study</h3>
                    <p>{count(trials, 'trial')} with several reports to link</p>
                  </div>
                  {action('Link the reports', 'duplicates?show=reports', at === 0)}
                </section>
              </li>
            );
          const step = steps.find((each) => isOfStep(item, each))!;
          const { label, path } = remedyOf(item);
          return (
            <li key={`${item.kind} ${item.step} ${item.stageId} ${item.investigatorId}`} data-kind={item.kind}>
              <section>
                {tile(item.kind === 'conflicts' ? 'conflict' : STEP_ICONS[item.step])}
                <div>
                  <h3>{stepTitle(step, steps)}</h3>
                  <p>{todoText(item, step)}</p>
                </div>
                {action(label, path, at === 0)}
              </section>
            </li>
          );
        })}
        {suggestions.map(({ topic, label, detail, path }, at) => (
          <li key={topic}>
            <section>
              {tile(topic)}
              <div>
                <small>Optional: {detail}</small>
                <p>{label}</p>
              </div>
              {action(label, path, rows.length + at === 0)}
            </section>
          </li>
        ))}
      </ol>
    </div>
  );
}
