import { diffWordsWithSpace } from 'diff';

/** Beyond this many edits the texts are unrelated, and comparing them would be slow. */
const MOST_EDITS = 400;

/** The two texts, each with the words marked that the other lacks. Case is ignored. */
export function markedDifferences(a: string, b: string) {
  const changes = diffWordsWithSpace(a, b, { ignoreCase: true, maxEditLength: MOST_EDITS });
  if (!changes) return [a, b].map((text) => <mark>{text}</mark>);
  // Common parts are spelt as in `b`, so each side is cut from its own text.
  return [a, b].map((text, side) => {
    let at = 0;
    return changes
      .filter((change) => !(side === 0 ? change.added : change.removed))
      .map(({ value, added, removed }) => {
        const part = text.slice(at, (at += value.length));
        return (added || removed) && a && b && part.trim() ? <mark>{part}</mark> : part;
      });
  });
}
