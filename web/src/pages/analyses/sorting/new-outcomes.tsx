import type { Schemas } from '@evidenced/client';
import { useProject } from '../../../api/context';
import { Note } from '../../../ui/layout';

const MOST_NAMED = 8;

/** Names the outcomes that nobody has sorted, where two might mean the same. */
export function NewOutcomes({ outcomes }: { outcomes: Schemas['SortableName'][] }) {
  const { link } = useProject();
  const names = outcomes.filter((outcome) => outcome.new).map(({ name }) => `“${name}”`);
  if (names.length === 0 || outcomes.length < 2) return null;
  return (
    <Note>
      <span class="grow">
        Nobody has grouped {names.slice(0, MOST_NAMED).join(', ')}
        {names.length > MOST_NAMED && ` and ${names.length - MOST_NAMED} more`}. If two outcomes mean the same, group
        them first, so that their studies are pooled together.
      </span>
      <a class="button" href={link('outcomes')}>
        Group the outcomes
      </a>
    </Note>
  );
}
