// Warns that two reviewers have given each other's numbers to the treatment and the control.
import { useMemo } from 'preact/hooks';
import { keyOf } from '../../rules/tree';
import { Note } from '../../ui/layout';
import type { EnteredArm } from './compared-arms';
import type { Reconciling } from './reconciling';

export function SwapNotes({ view: { arms, differences } }: { view: Reconciling }) {
  const swaps = useMemo(() => arms.swaps(), [arms]);
  const named = ({ candidate, name }: EnteredArm) => `${differences.whose(candidate)} “${name}”`;
  return (
    <>
      {swaps.map(({ treated, control }) => {
        const own = treated[1].candidate === differences.own ? 1 : 0;
        return (
          <Note key={keyOf(treated[0].row)} tone="warn">
            The arms may be swapped: {named(treated[own])} has the numbers of {named(control[1 - own]!)}. Check the
            paper.
          </Note>
        );
      })}
    </>
  );
}
