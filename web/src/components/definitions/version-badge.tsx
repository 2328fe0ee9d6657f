import { Badge } from '../../ui/layout';

export const VersionBadge = ({ version }: { version: number | null }) =>
  version ? <Badge tone="good">Version {version}</Badge> : <Badge>Not published</Badge>;
