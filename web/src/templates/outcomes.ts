// Extraction forms whose final answers give an effect table.
import { options, template, type QuestionInput } from './template';

type Ids = { arm: string; control: string; outcome: string; time: string };

const SAME_NAME = 'Give an outcome the same name in every arm. Add it again for each further time point.';
const SPREAD = options({ sd: 'Standard deviation (SD)', se: 'Standard error (SE or SEM)', none: 'Neither' });

const armsAndOutcomes = ({ arm, control, outcome, time }: Ids, outcomeHelp: string): QuestionInput[] => [
  {
    id: arm,
    label: 'Arms',
    help: 'One for each group of the study, including the control.',
    kind: 'unit',
    required: true,
    measures: 'arm',
  },
  { id: control, label: 'Is this the control arm?', kind: 'boolean', unit: arm, required: true, measures: 'control' },
  { id: outcome, label: 'Outcomes in this arm', help: outcomeHelp, kind: 'unit', unit: arm, measures: 'outcome' },
  {
    id: time,
    label: 'Time point',
    help: 'Such as “12 weeks”, written the same way in every arm.',
    kind: 'text',
    maxLength: 100,
    unit: outcome,
    measures: 'time',
  },
];

export const DICHOTOMOUS = template(
  'Dichotomous outcomes',
  'Events and participants in each arm, for risk ratios, odds ratios and risk differences.',
  [
    ...armsAndOutcomes({ arm: 'arm', control: 'control', outcome: 'outcome', time: 'timePoint' }, SAME_NAME),
    {
      id: 'events',
      label: 'Participants with the event',
      kind: 'integer',
      min: '0',
      unit: 'outcome',
      measures: 'events',
    },
    {
      id: 'analysed',
      label: 'Participants analysed',
      kind: 'integer',
      min: '1',
      unit: 'outcome',
      measures: 'participants',
    },
  ],
);

export const CONTINUOUS = template(
  'Continuous outcomes',
  'Mean, SD or SE, and participants in each arm, for mean differences and standardised mean differences.',
  [
    ...armsAndOutcomes(
      { arm: 'group', control: 'groupIsControl', outcome: 'measure', time: 'measureTime' },
      `Include the scale or unit in the name. ${SAME_NAME}`,
    ),
    { id: 'mean', label: 'Mean', kind: 'decimal', unit: 'measure', measures: 'mean' },
    { id: 'spread', label: 'Spread is reported as', kind: 'choice', unit: 'measure', options: SPREAD },
    {
      id: 'sd',
      label: 'Standard deviation',
      kind: 'decimal',
      min: '0',
      parent: { questionId: 'spread', anyOf: ['sd'] },
      measures: 'sd',
    },
    {
      id: 'se',
      label: 'Standard error',
      kind: 'decimal',
      min: '0',
      parent: { questionId: 'spread', anyOf: ['se'] },
      measures: 'se',
    },
    {
      id: 'measured',
      label: 'Participants analysed',
      kind: 'integer',
      min: '1',
      unit: 'measure',
      measures: 'participants',
    },
  ],
);

const series = (spread: 'sd' | 'se', label: string): QuestionInput => ({
  id: `${spread}Results`,
  label,
  help: 'One row for each time, in the same unit of time for every cohort.',
  kind: 'series',
  parent: { questionId: 'errorType', anyOf: [spread] },
  measures: spread,
});

export const ANIMAL = template(
  'Animal studies',
  'Species, model and cohorts, each with its own control, and outcomes measured over time.',
  [
    { id: 'species', label: 'Species', kind: 'text', maxLength: 100, required: true },
    { id: 'strain', label: 'Strain', kind: 'text', maxLength: 100 },
    {
      id: 'sex',
      label: 'Sex of the animals',
      kind: 'choice',
      options: options({ female: 'Female', male: 'Male', both: 'Both', unreported: 'Not reported' }),
    },
    { id: 'model', label: 'Disease model', kind: 'text' },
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
