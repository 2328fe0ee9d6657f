// A rename changes no stored answer, so the server says which answers to show under another name. Pure.
import type { Schemas } from '@evidenced/client';
import type { Question } from './tree';

/** The questions, for showing the answers that `names` are about. */
export const withPresentNames = (questions: Question[], names: Schemas['PresentName'][] = []): Question[] =>
  questions.map((question) => {
    const own = names.filter((each) => each.question === question.id);
    if (own.length === 0) return question;
    if (!question.options?.length) return { ...question, presentNames: own };
    const labelOf = (id: string) => own.find(({ value }) => value === id)?.name;
    return {
      ...question,
      options: question.options.map((each) => ({ ...each, label: labelOf(each.id) ?? each.label })),
    };
  });
