import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { count } from '../../rules/format';
import { Note } from '../../ui/layout';

/** Leads on once everything is rated. Until then the rows say what waits. */
export function ProgressNote({ summary }: { summary: Schemas['GradeSummary'] }) {
  const { link } = useProject();
  const { unratedCount, outdatedCount, tables } = summary;
  const askingCount = tables.flatMap(({ rows }) => rows).filter(({ request }) => request).length;
  if (unratedCount + outdatedCount > 0) return null;
  return (
    <Note tone={askingCount > 0 ? 'info' : 'good'}>
      <span class="grow">
        {askingCount > 0
          ? `${count(askingCount, 'row says what it still needs', 'rows say what they still need')}.`
          : 'Nothing is left to rate.'}
      </span>
      <a class="button primary" href={link('manuscript')}>
        Go to the manuscript
      </a>
    </Note>
  );
}
