import type { Place } from '@evidenced/client';
import { elementOf, type FormTree } from '../../rules/tree';

/** "Arms: Aspirin is removed". `tree` has the answers before the removal. */
export function RemovalText({ place, tree }: { place: Place; tree: FormTree }) {
  const answer = tree.answerAt(place);
  const what = answer && (elementOf(place) ? tree.namesOn(place.path!).at(-1) : tree.describe(answer));
  return (
    <p>
      {tree.fullLabel(place)}: {what && `${what} is `}
      <em>removed</em>
    </p>
  );
}
