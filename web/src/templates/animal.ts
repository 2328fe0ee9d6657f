// The extraction form for animal studies, whose outcomes are time series.
import { options, template, type QuestionInput } from './template';

const SPREAD = options({ sd: 'Standard deviation (SD)', se: 'Standard error (SE or SEM)', none: 'Neither' });

const series = (spread: 'sd' | 'se', label: string): QuestionInput => ({
  id: `${spread}Results`,
  label,
  help: 'One row for each time, in the same unit of time for every cohort.',
  kind: 'series',
  parent: { questionId: 'errorType', anyOf: [spread] },
  measures: spread,
});

export const ANIMALS_USED: QuestionInput[] = [
  { id: 'species', label: 'Species', kind: 'text', maxLength: 100, required: true },
  { id: 'strain', label: 'Strain', kind: 'text', maxLength: 100 },
  {
    id: 'sex',
    label: 'Sex of the animals',
    kind: 'choice',
    options: options({ female: 'Female', male: 'Male', both: 'Both', unreported: 'Not reported' }),
  },
  { id: 'model', label: 'Disease model', kind: 'text' },
];

export const ANIMAL = template(
  'Animal studies',
  'Species, model and cohorts, each with its own control, and outcomes measured over time.',
  [
    ...ANIMALS_USED,
    {
      id: 'cohort',
      label: 'Cohorts',
      help: 'One for each group of animals, including the controls.',
      kind: 'unit',
      required: true,
      measures: 'arm',
    },
    {
      id: 'cohortIsControl',
      label: 'Is this a control cohort?',
      kind: 'boolean',
      unit: 'cohort',
      required: true,
      measures: 'control',
    },
    {
      id: 'comparedWith',
      label: 'Its control',
      help: 'Choose one. This is needed only if the study has several control cohorts.',
      kind: 'reference',
      target: 'cohort',
      parent: { questionId: 'cohortIsControl', anyOf: ['false'] },
      measures: 'control',
    },
    { id: 'treatment', label: 'Treatment, dose and route', kind: 'text', unit: 'cohort' },
    {
      id: 'assessment',
      label: 'Outcomes in this cohort',
      help: 'Give an outcome the same name in every cohort, and include its unit.',
      kind: 'unit',
      unit: 'cohort',
      measures: 'outcome',
    },
    {
      id: 'animals',
      label: 'Animals analysed',
      help: 'If the number changes over time, add the outcome again for those times.',
      kind: 'integer',
      min: '1',
      unit: 'assessment',
      measures: 'participants',
    },
    { id: 'errorType', label: 'Error is reported as', kind: 'choice', unit: 'assessment', options: SPREAD },
    series('sd', 'Time, mean and SD'),
    series('se', 'Time, mean and SE'),
  ],
);
