import type { Schemas } from '@evidenced/client';
import { Button, Field } from '../../ui/controls';
import { count } from '../../rules/format';
import { significant } from '../../rules/rounding';
import { Card, Note } from '../../ui/layout';

const TARGETS = ['0.8', '0.9', '0.95', '0.98', '0.99'];

type Props = {
  ranking: Schemas['RankingView'];
  stopping: NonNullable<Schemas['RankingView']['stopping']>;
  onTarget: (target: string) => void;
  onClose: (request: { recallTarget: string; force: boolean }) => Promise<void>;
};

const pText = (p: number): string => (p < 0.001 ? 'p < 0.001' : `p = ${significant(p, 3)}`);

export function StoppingCard({ ranking, stopping, onTarget, onClose }: Props) {
  const { recallTarget, canStop } = stopping;
  const untouched = count(ranking.untouched, 'study', 'studies');
  const share = Math.floor((100 * ranking.untouched) / ranking.records);
  const question = canStop
    ? `Set aside ${untouched} without screening? You can undo this.`
    : `The test does not allow stopping yet, and the methods text will say so. Set aside ${untouched} anyway?`;
  return (
    <Card title="Can you stop?">
      <Field label="Recall target" hint="The share of all relevant studies that you want to have found.">
        <select class="short" value={recallTarget} onChange={(event) => onTarget(event.currentTarget.value)}>
          {[...new Set([...TARGETS, recallTarget])].map((target) => (
            <option value={target}>{Number((Number(target) * 100).toFixed(1))}%</option>
          ))}
        </select>
      </Field>
      <Note tone={canStop ? 'good' : 'info'}>
        <span>
          {stopping.statement} ({pText(Number(stopping.pSinceArrival ?? stopping.p))})
          {canStop && ranking.untouched > 0 && ` Stopping saves you ${untouched}, ${share}% of the screening.`}
        </span>
      </Note>
      {ranking.notDrawn > 0 && (
        <p class="muted">
          Picked by hand, moved in or screened in random order: {count(ranking.notDrawn, 'study', 'studies')}. These
          train the order, but are no evidence for stopping.
        </p>
      )}
      {ranking.labels > 0 && ranking.untouched > 0 && (
        <div>
          <Button
            kind={canStop ? 'primary' : undefined}
            confirm={question}
            onClick={() => onClose({ recallTarget, force: !canStop })}
          >
            Close screening
          </Button>
        </div>
      )}
    </Card>
  );
}
