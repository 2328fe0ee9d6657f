// An instance's id in a comparison derives from its name, so renaming an arm moves all its answers. Pure.
import { elementOf, groupBy, nodeKeyOf, type Answer, type FormTree } from './tree';

type KeyOf = (answer: Answer) => string;

/** Pairs the answers whose key occurs exactly once on each side. */
function matchOnce(olds: Answer[], news: Answer[], oldKey: KeyOf, newKey = oldKey): Map<Answer, Answer> {
  const candidates = groupBy(news, newKey);
  const pairs = [...groupBy(olds, oldKey)].flatMap(([key, group]): [Answer, Answer][] => {
    const found = candidates.get(key);
    return group.length === 1 && found?.length === 1 ? [[group[0]!, found[0]!]] : [];
  });
  return new Map(pairs);
}

/**
 * The `answers` of the tree `before`, at the paths that they have in `after`. An instance counts as renamed if it is the
 * only one of its list that has gone, and only one is new.
 */
export function followRenames<T extends Answer>(answers: T[], before: FormTree, after: FormTree): T[] {
  const gone = answers.filter((answer) => !after.answerAt(answer));
  const added = after.inOrder().filter((answer) => !before.answerAt(answer));
  const kindOf = ({ question }: Answer) => after.questions.get(question)?.kind;
  const instances = (all: Answer[]) => all.filter((answer) => elementOf(answer) && kindOf(answer) === 'unit');
  const renames = [...matchOnce(instances(gone), instances(added), nodeKeyOf)];
  const renamed = before.withAnswers(renames.map(([old, { value }]) => ({ ...old, value })));
  const namesIn = (tree: FormTree) => (answer: Answer) =>
    JSON.stringify([answer.question, tree.namesOn(answer.path ?? [])]);
  const moves = matchOnce(gone, added, namesIn(renamed), namesIn(after));
  return answers.map((answer) => {
    const now = moves.get(answer) ?? after.answerAt(answer);
    if (!now) return answer;
    const isSameTarget = kindOf(answer) === 'reference' && renamed.describe(answer) === after.describe(now);
    return { ...answer, path: now.path, value: isSameTarget ? now.value : answer.value };
  });
}
