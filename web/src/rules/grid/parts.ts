// Labels that stand below an outcome's own, as “Men” below “Death”, and the question that they raise. Pure.
import { quoted, type Doubt } from '../printed/doubt';
import { sameName } from './wording';

/** `names` are those of a row or column, the outermost first. */
export function labelsBelow(names: string[], outcome: string): string[] {
  const isOwn = names.map((name) => Boolean(sameName(name, [outcome])));
  return isOwn.includes(true) ? names.slice(isOwn.lastIndexOf(true) + 1) : [];
}

/** “Men” and “Cardiac” look alike below “Death”, but only the men have an n of their own. */
export const partDoubt = (outcome: string, part: string, mayBeSubgroup: boolean): Doubt => ({
  id: `table part ${part}`,
  text: `The table has ${quoted(part)} below ${outcome}. What are these results?`,
  choices: [
    ...(mayBeSubgroup ? [{ id: 'subgroup', label: `${outcome} in the subgroup ${part}` }] : []),
    { id: 'outcome', label: 'Another outcome' },
    { id: 'same', label: `${outcome} in all participants` },
  ],
});
