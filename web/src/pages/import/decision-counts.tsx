import type { Schemas } from '@evidenced/client';
import { Table } from '../../ui/layout';
import { nameOf, useMembers } from '../../components/members/members';

/** Each reviewer's decisions, to compare with the other tool. */
export function DecisionCounts({ reviewers = [] }: { reviewers?: Schemas['DecisionCount'][] }) {
  const members = useMembers();
  if (reviewers.length === 0) return null;
  return (
    <Table
      columns={['Reviewer', 'Included', 'Excluded', 'Maybe']}
      rows={reviewers.map(({ reviewerId, includes, excludes, maybes = 0 }) => [
        nameOf(reviewerId, members),
        includes - maybes,
        excludes,
        maybes,
      ])}
    />
  );
}
