import type { Place } from '@evidenced/client';
import type { ProjectApi } from '../../api/project-api';
import type { Question } from '../../rules/tree';

type Version = { form: string; formVersion: number; questions: Question[] };

/** The questions that only earlier versions have, read as far back as these answers need. */
export async function removedQuestions(api: ProjectApi, version: Version, answers: Place[]): Promise<Question[]> {
  const known = new Map(version.questions.map((question) => [question.id, question]));
  for (let seq = version.formVersion - 1; seq > 0 && answers.some(({ question }) => !known.has(question)); seq--)
    for (const question of await api.questions(version.form, seq))
      if (!known.has(question.id)) known.set(question.id, question);
  return [...known.values()].slice(version.questions.length);
}
