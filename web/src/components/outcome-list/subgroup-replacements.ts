// A reworded subgroup is a new one, which somebody confirms before it is published.
import { askToConfirm } from '../../ui/dialog';
import { replacedSubgroups, type ListedOutcome } from './listed-outcome';

/** Resolves to whether the list may be published. `asks`: extracted studies go back to their reviewers. */
export async function confirmSubgroups(before: ListedOutcome[], after: ListedOutcome[], asks: boolean) {
  const replaced = replacedSubgroups(before, after);
  if (replaced.length === 0) return true;
  return askToConfirm('Add these as new subgroups?', 'Add the subgroups', [
    ...replaced.map(({ label, added }) => `${label}: ${added.map((name) => `“${name}”`).join(', ')}.`),
    'A subgroup cannot be renamed here. Results that are already extracted keep the old name.',
    ...(asks ? ['The reviewers of extracted studies will be asked for the new subgroups.'] : []),
    'If extraction has begun, the manuscript reports them as added late.',
  ]);
}
