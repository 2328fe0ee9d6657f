// A review from RevMan has one result again in each analysis that uses it, so a correction may have to reach several. Pure.
import type { Correction } from './corrections';
import { choose, type Resolution } from './resolution';
import { groupBy, keyOf, type Answer, type FormTree, type Path } from './tree';

/** A result that has the numbers which a corrected result of the same arm had. `answers` would correct it too. */
export type ResultCopy = { label: string; answers: Answer[] };

const rowKey = (path?: Path | null): string => keyOf({ question: '', path });

/** The numbers of each result. Those of an arm or of the whole study belong to none. */
function resultRows(tree: FormTree): Map<string, Answer[]> {
  const numbers = tree.inOrder().filter(({ question, path }) => {
    const { kind, measures } = tree.questions.get(question)!;
    const unit = tree.questions.get(path?.at(-1)?.question ?? '');
    return (
      (kind === 'integer' || kind === 'decimal') && measures && measures !== 'time' && unit && unit.measures !== 'arm'
    );
  });
  return groupBy(numbers, ({ path }) => rowKey(path));
}

const ARM_MEASURES: unknown[] = ['arm', 'treatment', 'comparator'];

/** The arms that a result lies in or refers to. */
function armsOf(tree: FormTree, path: Path): unknown[] {
  return path.flatMap(({ question, element }, depth): unknown[] =>
    tree.questions.get(question)?.measures === 'arm'
      ? [element]
      : tree
          .inside(question)
          .filter(({ kind, measures }) => kind === 'reference' && ARM_MEASURES.includes(measures))
          .map(({ id }) => tree.answerAt({ question: id, path: path.slice(0, depth + 1) })?.value ?? null),
  );
}

const contentKey = (tree: FormTree, numbers: Answer[]): string =>
  JSON.stringify([armsOf(tree, numbers[0]!.path!), numbers.map(({ question, value }) => [question, Number(value)])]);

/** Different outcomes often share their participants and have no events, so such a row has no copies. */
const saysLittle = (tree: FormTree, numbers: Answer[]): boolean =>
  numbers.every(({ question, value }) => tree.questions.get(question)!.measures === 'participants' || !Number(value));

/** `tree` has the answers to publish. */
export function copiesOf(tree: FormTree, corrections: Correction[]): ResultCopy[] {
  const byPlace = new Map(corrections.map((correction) => [keyOf(correction.place), correction]));
  const rows = [...resultRows(tree).values()];
  const isCorrected = (numbers: Answer[]) => numbers.some((answer) => byPlace.has(keyOf(answer)));
  const formerly = (numbers: Answer[]) =>
    numbers.map((answer) => ({ ...answer, value: byPlace.get(keyOf(answer))?.oldValue ?? answer.value }));
  const corrected = groupBy(
    rows.filter((numbers) => isCorrected(numbers) && !saysLittle(tree, formerly(numbers))),
    (numbers) => contentKey(tree, formerly(numbers)),
  );
  return rows.flatMap((numbers): ResultCopy[] => {
    const sources = isCorrected(numbers) ? [] : (corrected.get(contentKey(tree, numbers)) ?? []);
    // Results that were corrected in different ways were no copies of each other.
    if (new Set(sources.map((source) => contentKey(tree, source))).size !== 1) return [];
    const answers = sources[0]!.flatMap((answer, at) => {
      const correction = byPlace.get(keyOf(answer));
      return correction ? { ...numbers[at]!, value: answer.value, quotes: correction.quotes } : [];
    });
    return [{ label: tree.placeName(numbers[0]!), answers }];
  });
}

export const withCopiesCorrected = (resolution: Resolution, copies: ResultCopy[]): Resolution =>
  copies
    .flatMap(({ answers }) => answers)
    .reduce(
      (chosen, answer) => choose(chosen, answer, answer.value, answer.notes, answer.quotes, answer.marks),
      resolution,
    );
