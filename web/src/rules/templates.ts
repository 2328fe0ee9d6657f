// Forms and new reviews from the templates that the service lists. Pure.
import type { Schemas } from '@evidenced/client';

export type Templates = Schemas['FormTemplates'];
export type QuestionInput = Schemas['QuestionInput'];

export const templateOf = ({ items }: Templates, id: string): Schemas['FormTemplate'] =>
  items.find((template) => template.id === id)!;

export const withFirst = <Q extends QuestionInput>(changes: Partial<Q>, questions: Q[]): Q[] =>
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

/** The form that a kind of review starts with. */
export const questionsOf = (templates: Templates, kind: string): QuestionInput[] =>
  templates.reviewKinds
    .find(({ id }) => id === kind)!
    .sections.flatMap(({ title, templateId, questions = [] }) =>
      withFirst({ section: title }, templateId ? templateOf(templates, templateId).questions : questions),
    );

export type Plan = {
  templates: Templates;
  /** The id of one of their kinds of review. */
  kind: string;
  /** One or two for each study, and whether they may settle their own differences. */
  team: { reviewers: number; consensus: boolean };
  criteria?: string;
  /** The review's outcomes, each with its `outcome` member. No id may be `other`. */
  outcomes?: NonNullable<QuestionInput['options']>;
};

/** The body of `POST …/setup`: two screening stages, and one extraction form. */
export function reviewSetup({ templates, kind, team, criteria, outcomes = [] }: Plan): Schemas['SetupRequest'] {
  const { reviewers, consensus } = team;
  const profile = (isFullText: boolean): Schemas['ProfileDefinitionInput'] => ({
    criteria: criteria || undefined,
    agreement: { mode: reviewers === 1 ? 'single' : 'dual', consensus, unsureIsConflict: isFullText },
    exclusionReasons: templates.exclusionReasons,
    reasonRequired: isFullText,
  });
  const questions = questionsOf(templates, kind).map((question) =>
    question.measures === 'listedOutcome' ? { ...question, options: [...outcomes, ...question.options!] } : question,
  );
  return {
    stages: [
      { name: 'Title and abstract', profile: profile(false) },
      { name: 'Full text', profile: profile(true) },
      { name: 'Data extraction', form: { capacity: { target: reviewers }, consensus, questions } },
    ],
  };
}

type Request = Schemas['CreateProjectRequest'];

/** The body of `POST /v1/projects`. */
export const newReview = ({ name, roles, ...plan }: Plan & Omit<Request, 'setup'>): Request => ({
  name,
  roles,
  setup: reviewSetup(plan),
});
