// What a fill leaves in doubt. Doubts are marks of their answer, so they are stored and compared with it. Pure.
import type { Answer, Edit, FormTree, Marks } from './tree';

const MOST_DOUBTS = 50;
const MOST_CHARACTERS = 500;

export const doubtsOf = (answer?: Pick<Edit, 'marks'>): string[] => answer?.marks?.doubts ?? [];

/** `doubts` replace those that the marks have. */
export const withDoubts = (marks: Marks | null | undefined, doubts: string[] = []): Marks => ({
  ...marks,
  doubts: [...new Set(doubts.map((text) => text.replace(/\s+/g, ' ').slice(0, MOST_CHARACTERS)))].slice(0, MOST_DOUBTS),
});

export const withoutDoubt = (answer: Pick<Edit, 'marks'>, settled: string): Marks =>
  withDoubts(
    answer.marks,
    doubtsOf(answer).filter((text) => text !== settled),
  );

/** The note, the printed percentage and the doubts, where they are only read. */
export const remarksOf = (answer?: Pick<Edit, 'notes' | 'marks'>): string =>
  [
    answer?.notes,
    answer?.marks?.percent && `Printed as ${answer.marks.percent}%`,
    ...doubtsOf(answer).map((text) => `To check: ${text}`),
  ]
    .filter(Boolean)
    .join('\n');

/** A doubt about several cells of one row is listed once, with the first. */
export function openDoubts(tree: FormTree): { answer: Answer; text: string }[] {
  const found = new Map<string, { answer: Answer; text: string }>();
  for (const answer of tree.inOrder())
    for (const text of doubtsOf(answer)) {
      const key = JSON.stringify([answer.path?.at(-1)?.element ?? answer.question, text]);
      if (!found.has(key)) found.set(key, { answer, text });
    }
  return [...found.values()];
}
