import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useLinkOffers } from '../../components/prisma/use-link-offers';
import type { StopOffer } from '../../components/stages/use-can-stop';
import { count } from '../../rules/format';
import type { Suggestion } from '../../rules/next-steps';
import { stepTitle, type Action } from '../../rules/overview';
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

type Row = Action & { key: string; kind: string; icon: IconName; title: string; text: string };

type Props = { overview: Schemas['Overview']; suggestions?: Suggestion[]; stopOffers?: StopOffer[] };

function rowOf(item: Todo, steps: Schemas['Overview']['steps']): Row {
  const step = steps.find((each) => isOfStep(item, each))!;
  return {
    ...remedyOf(item, steps),
    key: `${item.kind} ${item.step} ${item.stageId} ${item.investigatorId}`,
    kind: item.kind,
    icon: item.kind === 'conflicts' ? 'conflict' : STEP_ICONS[item.step],
    title: stepTitle(step, steps),
    text: todoText(item, step),
  };
}

/** Each row is one link. The first is the page's next step, and looks like a button. */
export function TodoList({ overview: { steps, todo, complete }, suggestions = [], stopOffers = [] }: Props) {
  const { link, hasRole } = useProject();
  const extracts = steps.some(({ kind, total, state }) => kind === 'extraction' && total > 0 && state !== 'done');
  const trials = useLinkOffers(hasRole('admin') && extracts).value?.total ?? 0;
  const stops = stopOffers.map(({ stage, ...offer }): Row => ({
    ...offer,
    key: offer.path,
    kind: 'stop',
    icon: 'order',
    title: stage.name,
  }));
  const links: Row = {
    key: 'links',
    kind: 'links',
    icon: 'link',
    title: 'Reports of one study',
    text: `${count(trials, 'trial')} with several reports to link`,
    label: 'Link the reports',
    path: 'duplicates?show=reports',
  };
  const rows = todo.map((item) => rowOf(item, steps));
  // Linking comes before extraction, which would otherwise be done twice.
  const earlier = rows.filter((_, at) => BEFORE_EXTRACTION.includes(todo[at]!.step));
  const ordered = trials > 0 ? [...earlier, links, ...rows.filter((row) => !earlier.includes(row))] : rows;
  const all = [...stops, ...ordered];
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
      {all.length === 0 && (
        <p class="muted">
          {!complete
            ? 'Checking the review…'
            : isFinished
              ? 'Nothing is waiting, and the checks are clean.'
              : 'Nothing waits for you.'}
        </p>
      )}
      <ol aria-labelledby="todo-title">
        {all.map(({ key, kind, icon, title, text, label, path }, at) => (
          <li key={key} data-kind={kind}>
            <section>
              {tile(icon)}
              <div>
                <h3>{title}</h3>
                <p>{text}</p>
              </div>
              {action(label, path, at === 0)}
            </section>
          </li>
        ))}
        {suggestions.map(({ topic, label, detail, path }, at) => (
          <li key={topic}>
            <section>
              {tile(topic)}
              <div>
                <small>Optional: {detail}</small>
                <p>{label}</p>
              </div>
              {action(label, path, all.length + at === 0)}
            </section>
          </li>
        ))}
      </ol>
    </div>
  );
}
