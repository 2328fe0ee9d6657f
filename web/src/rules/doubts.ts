// What a fill leaves in doubt. Each doubt is a line of its answer's note, so it is stored and compared with the answer. Pure.
import type { Answer, FormTree } from './tree';

type Notes = Answer['notes'];

const PREFIX = 'To check: ';

export const linesOf = (notes: Notes): string[] => (notes ? notes.split('\n') : []);

const isDoubt = (line: string) => line.startsWith(PREFIX);

export const doubtsIn = (notes: Notes): string[] => [
  ...new Set(
    linesOf(notes)
      .filter(isDoubt)
      .map((line) => line.slice(PREFIX.length)),
  ),
];

/** `doubts` replace those that the note has. The reviewer's own lines stay. */
export const withDoubts = (notes: Notes, doubts: string[] = []): string | null =>
  [
    ...linesOf(notes).filter((line) => !isDoubt(line)),
    ...doubts.map((text) => PREFIX + text.replace(/\s+/g, ' ')),
  ].join('\n') || null;

export const withoutDoubt = (notes: Notes, settled: string): string | null =>
  withDoubts(
    notes,
    doubtsIn(notes).filter((text) => text !== settled),
  );

/** A doubt about several cells of one row is listed once, with the first. */
export function openDoubts(tree: FormTree): { answer: Answer; text: string }[] {
  const found = new Map<string, { answer: Answer; text: string }>();
  for (const answer of tree.inOrder())
    for (const text of doubtsIn(answer.notes)) {
      const key = JSON.stringify([answer.path?.at(-1)?.element ?? answer.question, text]);
      if (!found.has(key)) found.set(key, { answer, text });
    }
  return [...found.values()];
}
