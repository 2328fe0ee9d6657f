import type { Schemas } from '@evidenced/client';
import { Button } from '../../ui/controls';
import { count, dateTime } from '../../rules/format';
import { Card, Note } from '../../ui/layout';

type Props = { closure: NonNullable<Schemas['RankingView']['closure']>; onReopen: () => Promise<void> };

export function ClosureCard({ closure, onReopen }: Props) {
  const setAside = count(closure.setAside, 'study was', 'studies were');
  return (
    <Card title="Screening is closed">
      <p>
        On {dateTime(closure.closedAt)}, {setAside} set aside without screening. PRISMA shows them as set aside by
        automation. Studies that had a vote, were imported later, or are found again by citation searching are still
        screened.
      </p>
      {!closure.targetMet && <Note tone="warn">Screening was closed before the test allowed it.</Note>}
      {closure.unsupported && closure.targetMet && !closure.outdated && (
        <Note tone="warn">
          The test no longer supports this stop. Finish screening any undecided studies, or reopen screening.
        </Note>
      )}
      {closure.outdated && (
        <Note tone="warn">The criteria changed, and the votes behind the test no longer count. Reopen screening.</Note>
      )}
      <div>
        <Button confirm="Return the studies that were set aside to the reviewers?" onClick={onReopen}>
          Reopen screening
        </Button>
      </div>
    </Card>
  );
}
