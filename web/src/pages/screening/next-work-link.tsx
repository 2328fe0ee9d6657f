import { useProject } from '../../api/context';
import { useLatestOverview } from '../../components/overview/use-overview';
import { remedyOf, type Todo } from '../../rules/todo';

/** The first item of the to-do list. The list may not know yet that the `finished` work of this stage is done. */
export function NextWorkLink({ stageId, finished }: { stageId: string; finished: Todo['kind'][] }) {
  const { link } = useProject();
  const overview = useLatestOverview().value;
  const item = overview?.todo.find((each) => each.stageId !== stageId || !finished.includes(each.kind));
  const next = item && remedyOf(item, overview?.steps);
  return (
    <>
      {next && (
        <a class="button primary" href={link(next.path)}>
          Next: {next.label}
        </a>
      )}
      <a class={next ? 'button' : 'button primary'} href={link()}>
        Back to the overview
      </a>
    </>
  );
}
