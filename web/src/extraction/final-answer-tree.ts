import { nullIfMissing, type ProjectApi } from '../api';
import { FormTree } from './tree';

/** A study's final answers, with what is needed to put them into words. Null if it has none. */
export async function readFinalAnswers(api: ProjectApi, study: string, form: string) {
  const gold = await api.get('/studies/{study}/forms/{form}/gold', { study, form }).catch(nullIfMissing);
  return (
    gold && { answers: gold.answers, tree: new FormTree(await api.questions(form, gold.formVersion), gold.answers) }
  );
}
