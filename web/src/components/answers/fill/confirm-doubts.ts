// The question before a form with open doubts is handed in.
import { openDoubts } from '../../../rules/doubts';
import type { FormTree } from '../../../rules/tree';
import { askToConfirm } from '../../../ui/dialog';

const MAX_LISTED = 5;

/** Resolves to whether to go on. The doubts then stay in the answers' notes. */
export async function confirmDoubts(tree: FormTree, verb: 'Complete' | 'Finalise'): Promise<boolean> {
  const doubts = openDoubts(tree);
  if (doubts.length === 0) return true;
  const count = doubts.length === 1 ? '1 doubt is' : `${doubts.length} doubts are`;
  return askToConfirm(`${count} still open. ${verb} without checking?`, `${verb} anyway`, [
    ...doubts.slice(0, MAX_LISTED).map(({ answer, text }) => `${tree.fullLabel(answer)}: ${text}`),
    'An open doubt stays in the note of its answer.',
  ]);
}
