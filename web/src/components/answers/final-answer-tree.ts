import { nullIfMissing, type ProjectApi } from '../../api/project-api';
import { keyOf, type Answer } from '../../rules/tree';
import { savedTree } from './removed-items';

/** A study's final answers, with what is needed to put them into words. Null if it has none. */
export async function readFinalAnswers(api: ProjectApi, study: string, form: string) {
  const gold = await api.get('/studies/{study}/forms/{form}/gold', { study, form }).catch(nullIfMissing);
  if (!gold) return null;
  const tree = await savedTree(api, form, gold);
  const ranks = new Map(tree.inOrder().map((answer, rank) => [keyOf(answer), rank]));
  const rankOf = (answer: Answer) => ranks.get(keyOf(answer)) ?? ranks.size;
  const ranked = gold.answers.map((answer) => ({ answer, rank: rankOf(answer) }));
  return { answers: ranked.sort((a, b) => a.rank - b.rank).map(({ answer }) => answer), tree };
}
