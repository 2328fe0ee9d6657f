import type { Schemas } from '@evidenced/client';
import { count } from '../../rules/format';

/** Inclusions found against studies screened. */
export function RecallCurve({ ranking: { curve, records, labels, included } }: { ranking: Schemas['RankingView'] }) {
  const height = Math.max(included, 1);
  const points = curve.map((point) => `${point.screened},${height - point.included}`).join(' ');
  const summary = `${count(included, 'inclusion')} among ${labels.toLocaleString('en')} of ${count(records, 'study', 'studies')}`;
  return (
    <figure class="recall-curve">
      <div class="axis vertical" aria-hidden="true">
        <span>{height.toLocaleString('en')}</span>
        <span>0</span>
      </div>
      <svg viewBox={`0 0 ${records} ${height}`} preserveAspectRatio="none" role="img" aria-label={summary}>
        <rect x={labels} width={records - labels} height={height} />
        <polyline points={points} />
      </svg>
      <div class="axis horizontal" aria-hidden="true">
        <span>0</span>
        <span>{count(records, 'study', 'studies')}</span>
      </div>
      <figcaption>Inclusions found, against studies screened. The shaded part is not screened.</figcaption>
    </figure>
  );
}
