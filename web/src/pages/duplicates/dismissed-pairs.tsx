// The pairs that were kept apart, and the way back.
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { titleOf } from '../../rules/format';
import { Card, PagedList } from '../../ui/layout';

type Props = { onReopen: (pair: string) => Promise<void> };

export function DismissedPairs({ onReopen }: Props) {
  const { api, link } = useProject();
  return (
    <Card title="Kept apart">
      <PagedList load={(page) => api.get('/rejected-duplicates', {}, page)} empty="No pair has been kept apart.">
        {({ id, primary, duplicate }) => (
          <>
            <div class="grow stack tight">
              <a href={link('studies', primary.id)}>{titleOf(primary.record)}</a>
              <a href={link('studies', duplicate.id)}>{titleOf(duplicate.record)}</a>
            </div>
            <Button onClick={() => onReopen(id)}>Check again</Button>
          </>
        )}
      </PagedList>
    </Card>
  );
}
