import { Badge } from '../../ui/layout';
import type { Stage, Study } from './filters';
import { statusIn } from './status';

export function StatusBadge({ study, stage }: { study: Study; stage: Stage }) {
  const { label, tone } = statusIn(study, stage);
  return <Badge tone={tone}>{label}</Badge>;
}
