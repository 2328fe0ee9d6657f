// A new review: two screening stages, and one extraction form that fits its kind.
// Bias is judged in that form, so an outcome is named once for both its numbers and its judgements.
import type { Schemas } from '@evidenced/client';
import { ANIMALS_USED } from './animal';
import { OUTCOMES, type Format } from './outcome-table';
import { ANY_DESIGN, biasSection, ROB_2, SYRCLE } from './risk-of-bias';
import { options, withFirst, type QuestionInput } from './template';

const text = (id: string, label: string): QuestionInput => ({ id, label, kind: 'text' });

const POPULATION = text('population', 'Population and setting');
const FUNDING: QuestionInput = {
  id: 'funding',
  label: 'Funding',
  kind: 'multichoice',
  options: options({ public: 'Public', industry: 'Industry', charity: 'Charity' }),
};
const TABLES = withFirst({ section: 'Arms and results' }, OUTCOMES.definition.questions);

export type ReviewKind = 'trials' | 'animals' | 'narrative';

/** `usualFormat` is that of a newly listed outcome. A kind without it has no outcome tables. */
type Kind = { label: string; about: string; usualFormat?: Format; questions: QuestionInput[] };

export const REVIEW_KINDS: Record<ReviewKind, Kind> = {
  trials: {
    label: 'Trials',
    about: 'A table and RoB 2 judgements for each outcome.',
    usualFormat: 'events',
    questions: [
      { ...POPULATION, section: 'The trial' },
      text('intervention', 'Intervention and comparator'),
      { ...text('registration', 'Registration number'), maxLength: 100 },
      FUNDING,
      ...TABLES,
      ...biasSection(ROB_2, 'outcome'),
    ],
  },
  animals: {
    label: 'Animal studies',
    about: 'Species and model, a table for each outcome, and SYRCLE’s judgements for each study.',
    usualFormat: 'meanSe',
    questions: [
      ...withFirst({ section: 'The animals' }, ANIMALS_USED),
      text('intervention', 'Treatment, dose and route'),
      ...TABLES,
      ...biasSection(SYRCLE),
    ],
  },
  narrative: {
    label: 'No meta-analysis',
    about: 'Findings in words, and the risk of bias of each study.',
    questions: [
      {
        id: 'studyType',
        section: 'The study',
        label: 'Type of study',
        kind: 'choice',
        required: true,
        options: options({
          randomised: 'Randomised trial',
          cohort: 'Cohort',
          caseControl: 'Case-control',
          crossSectional: 'Cross-sectional',
          qualitative: 'Qualitative',
          other: 'Other',
        }),
      },
      { id: 'sampleSize', label: 'Number of participants', kind: 'integer', min: '1' },
      POPULATION,
      text('intervention', 'Intervention or exposure'),
      FUNDING,
      { ...text('findings', 'Main findings'), required: true },
      ...biasSection(ANY_DESIGN),
    ],
  },
};

const REASONS = options({
  population: 'Wrong population',
  intervention: 'Wrong intervention',
  comparator: 'Wrong comparator',
  outcome: 'Wrong outcomes',
  design: 'Wrong study design',
});

export type Plan = {
  kind: ReviewKind;
  /** One or two for each study, and whether they may settle their own differences. */
  team: { reviewers: number; consensus: boolean };
  criteria?: string;
  /** The review's outcomes, each with its `outcome` member. No id may be `other`. */
  outcomes?: NonNullable<QuestionInput['options']>;
};

/** The body of `POST …/setup`. */
export function reviewSetup({ kind, team, criteria, outcomes = [] }: Plan): Schemas['SetupRequest'] {
  const { reviewers, consensus } = team;
  const profile = (isFullText: boolean): Schemas['ProfileDefinitionInput'] => ({
    criteria: criteria || undefined,
    agreement: { mode: reviewers === 1 ? 'single' : 'dual', consensus, unsureIsConflict: isFullText },
    exclusionReasons: REASONS,
    reasonRequired: isFullText,
  });
  const questions = REVIEW_KINDS[kind].questions.map((question) =>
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
