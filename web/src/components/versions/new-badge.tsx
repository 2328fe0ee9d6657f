import { Badge } from '../../ui/layout';

/** Marks a study that came after the version which the project updates. */
export const NewBadge = ({ of }: { of: { new?: boolean } }) => (of.new ? <Badge tone="info">New</Badge> : null);
