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

type Section = Schemas['TemplateSection'];
/** A review's kind of question, and who was studied. */
export type Scope = Pick<Schemas['ReviewKind'], 'kind' | 'subjects'>;

function sectionQuestions(templates: Templates, section: Section): QuestionInput[] {
  const { templateId, questions = [], replacements = [], additions = [], omitted = [] } = section;
  if (!templateId) return questions;
  return templateOf(templates, templateId)
    .questions.filter(({ id }) => !omitted.includes(id))
    .map((question) => replacements.find(({ id }) => id === question.id) ?? question)
    .flatMap((question) => (question.measures === 'outcome' ? [...additions, question] : [question]));
}

const judgesBias = ({ questions = [] }: Section) => questions.some(({ measures }) => measures === 'biasDomain');

/** The form that a kind of review starts with. Comparisons of animals are judged with SYRCLE's tool. */
export function questionsOf(templates: Templates, kind: string, scope: Scope = {}): QuestionInput[] {
  const comparesAnimals = scope.subjects === 'animals' && scope.kind !== 'singleGroup';
  return templates.reviewKinds
    .find(({ id }) => id === kind)!
    .sections.map((section) =>
      comparesAnimals && judgesBias(section) ? { ...section, templateId: 'syrcle' } : section,
    )
    .flatMap((section) => withFirst({ section: section.title }, sectionQuestions(templates, section)));
}

export type Plan = {
  templates: Templates;
  /** The id of one of their kinds of review. */
  kind: string;
  /** Read where that kind leaves it open. */
  scope?: Scope;
  /** One or two for each study, and whether they may settle their own differences. */
  team: { reviewers: number; consensus: boolean };
  criteria?: string;
  /** The review's outcomes, each with its `outcome` member. No id may be `other`. */
  outcomes?: NonNullable<QuestionInput['options']>;
  /** What the protocol of an existing project says. */
  stated?: Scope;
};

/** The id of the kind of review that is nearest to what a protocol states. */
export function reviewKindFor({ reviewKinds }: Templates, { kind, subjects }: Scope = {}): string {
  const ofKind = reviewKinds.filter((each) => !kind || each.kind === kind);
  return (ofKind.find((each) => subjects && each.subjects === subjects) ?? ofKind[0] ?? reviewKinds[0]!).id;
}

/** What the protocol states stays, unless the lead chooses something else. */
export function scopeOf({ templates, kind, scope, stated }: Plan): Scope {
  const fixed = templates.reviewKinds.find(({ id }) => id === kind)!;
  const kept = kind === reviewKindFor(templates, stated) ? stated : undefined;
  return {
    kind: fixed.kind ? (kept?.kind ?? fixed.kind) : scope?.kind,
    subjects: fixed.subjects ? (kept?.subjects ?? fixed.subjects) : scope?.subjects,
  };
}

const REASON_LABELS: Record<string, Record<string, string | null>> = {
  association: { intervention: 'Wrong exposure' },
  singleGroup: { intervention: null, comparator: null },
  scoping: { intervention: 'Wrong concept', comparator: 'Wrong context', outcome: null },
};

/** The reasons for exclusion that suit the kind of question. */
function reasonsOf({ exclusionReasons }: Templates, { kind }: Scope) {
  const labels = (kind && REASON_LABELS[kind]) ?? {};
  return exclusionReasons
    .filter(({ id }) => labels[id] !== null)
    .map((reason) => ({ ...reason, label: labels[reason.id] ?? reason.label }));
}

/**
 * What a new profile says about Maybes. An older daemon has no default for a later screening. A first screening says
 * nothing, because `false` would count as the lead's choice if it later follows another.
 */
export const maybeRuleOf = (followsScreening: boolean): { unsureIsConflict?: true } =>
  followsScreening ? { unsureIsConflict: true } : {};

/** The body of `POST …/setup`: two screening stages, and one extraction form. */
export function reviewSetup(plan: Plan): Schemas['SetupRequest'] {
  const { templates, kind, team, criteria, outcomes = [] } = plan;
  const scope = scopeOf(plan);
  const { reviewers, consensus } = team;
  const profile = (isFullText: boolean): Schemas['ProfileDefinitionInput'] => ({
    criteria: criteria || undefined,
    agreement: { mode: reviewers === 1 ? 'single' : 'dual', consensus, ...maybeRuleOf(isFullText) },
    exclusionReasons: reasonsOf(templates, scope),
    reasonRequired: isFullText,
  });
  const questions = questionsOf(templates, kind, scope).map((question) =>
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
export const newReview = ({ name, roles, ...plan }: Plan & Pick<Request, 'name' | 'roles'>): Request => ({
  name,
  roles,
  ...scopeOf(plan),
  setup: reviewSetup(plan),
});
