import type { Schemas } from '@evidenced/client';

export type QuestionInput = Schemas['QuestionInput'];

/** `definition` is a body for `POST …/forms`. Question ids differ between templates, so that they can be combined. */
export type Template = {
  name: string;
  description: string;
  definition: Schemas['CreateFormRequest'] & { questions: QuestionInput[] };
};

export const template = (name: string, description: string, questions: QuestionInput[]): Template => ({
  name,
  description,
  definition: { name, capacity: { target: 2 }, questions },
});

export const options = (labels: Record<string, string>): Schemas['QuestionOption'][] =>
  Object.entries(labels).map(([id, label]) => ({ id, label }));

export const withFirst = (changes: Partial<QuestionInput>, questions: QuestionInput[]): QuestionInput[] =>
  questions.map((question, at) => (at === 0 ? { ...question, ...changes } : question));

/** Renames the questions, and their references to one another. */
export const withIds = <Q extends QuestionInput>(questions: Q[], idOf: (id: string) => string): Q[] =>
  questions.map((question) => {
    const { id, unit, target, parent } = question;
    return {
      ...question,
      id: idOf(id),
      unit: unit && idOf(unit),
      target: target && idOf(target),
      parent: parent && { ...parent, questionId: idOf(parent.questionId) },
    };
  });
