import { Badge } from '../ui/layout';

export const CountBadge = ({ count }: { count: number }) =>
  count > 0 ? <Badge tone="info">{count.toLocaleString('en')}</Badge> : null;
