// The server's plan for undoing an import, in words.
import type { Schemas } from '@evidenced/client';
import { count } from './format';

const studies = (n: number) => count(n, 'study', 'studies');
const stay = (n: number) => count(n, 'study stays', 'studies stay');
const them = (n: number) => (n === 1 ? 'it' : 'them');

export function consequencesOfUndo(plan: Schemas['UndoPreview']): string[] {
  const { removed, alreadyRemoved, workedOn, matchedSince, locked, unmatched, stillCounted, source } = plan;
  return [
    removed > 0 ? `This removes ${studies(removed)}.` : 'This removes no study.',
    alreadyRemoved > 0 && `An earlier undo removed ${studies(alreadyRemoved)}.`,
    workedOn > 0 && `${stay(workedOn)}, because somebody has worked on ${them(workedOn)}.`,
    matchedSince > 0 && `${stay(matchedSince)}, because another import also found ${them(matchedSince)}.`,
    locked > 0 && `${stay(locked)}, because a bulk update is changing ${them(locked)}.`,
    unmatched > 0 &&
      `It also takes back ${count(unmatched, 'duplicate record')}, with any fields that ${unmatched === 1 ? 'it' : 'they'} filled in.`,
    stillCounted > 0
      ? `“${source}” remains a source in PRISMA and the manuscript, with ${studies(stillCounted)} that no other search found.`
      : 'PRISMA and the manuscript will no longer count this import.',
  ].filter((text) => text !== false);
}
