import { Note } from '../../ui/layout';

/** Nothing unless a program sent some of the votes behind an agreement. */
export function TokenVotesNote({ count }: { count?: number }) {
  if (!count) return null;
  return (
    <Note tone="warn">
      A program sent {count} of these votes with a personal token. The manuscript’s kappa leaves out those records.
    </Note>
  );
}
