import type { Schemas } from '@evidenced/client';
import { STATUSES, useRetrieval, type Status } from '../../components/prisma/use-retrieval';
import { titleOf } from '../../rules/format';
import { Button } from '../../ui/controls';
import { MoreMenu } from '../../ui/more-menu';

export function RetrievalMenu({ study }: { study: Schemas['MissingFullText'] }) {
  const record = useRetrieval(study.id, study.retrieval);
  return (
    <MoreMenu of={titleOf(study)}>
      {(Object.keys(STATUSES) as Status[])
        .filter((status) => status !== study.retrieval)
        .map((status) => (
          <Button key={status} onClick={() => record(status)}>
            Mark as {STATUSES[status].toLowerCase()}
          </Button>
        ))}
    </MoreMenu>
  );
}
