// What a reviewer needs to know about a new version of the criteria.
import type { Schemas } from '@evidenced/client';

type Definition = Schemas['ProfileDefinition'];

const linesOf = ({ criteria = '' }: Definition) => criteria.split('\n').flatMap((line) => line.trim() || []);
const reasonsOf = ({ exclusionReasons = [] }: Definition) => JSON.stringify(exclusionReasons);
const without = (lines: string[], others: string[]) => lines.filter((line) => !others.includes(line));

/** Empty if only the rules of agreement changed. */
export function criteriaChanges(before: Definition, after: Definition): string[] {
  const old = linesOf(before);
  const now = linesOf(after);
  const changes = [
    ...without(now, old).map((line) => `New: ${line}`),
    ...without(old, now).map((line) => `Removed: ${line}`),
  ];
  // A line that moves from "Include" to "Exclude" reverses its meaning.
  const kept = (lines: string[]) => lines.filter((line) => old.includes(line) && now.includes(line)).join('\n');
  if (kept(old) !== kept(now)) changes.push('Lines have moved. Read the criteria again.');
  if (reasonsOf(before) !== reasonsOf(after)) changes.push('The exclusion reasons differ. Check their number keys.');
  if (after.reasonRequired && !before.reasonRequired) changes.push('Every exclusion now needs a reason.');
  return changes;
}
