import { useProject } from '../../api/context';
import { useOverview } from '../../components/overview/use-overview';
import { count } from '../../rules/format';
import { isCounted } from '../../rules/overview';
import { Note } from '../../ui/layout';

/** A completed form, or a correction of one, is not in the results until its study is finalised. */
export function UnfinalisedNote({ stageId }: { stageId: string }) {
  const { link } = useProject();
  const overview = useOverview((quick) => !isCounted(quick, 'extraction'));
  const waiting = overview.value?.todo.find((item) => item.kind === 'comparisons' && item.stageId === stageId);
  if (!waiting) return null;
  return (
    <Note>
      <span class="grow">
        New or corrected answers reach the results only when they are final. Still to finalise:{' '}
        {count(waiting.count, 'study', 'studies')}.
      </span>
      <a class="button" href={link('comparisons')}>
        Finalise them
      </a>
    </Note>
  );
}
