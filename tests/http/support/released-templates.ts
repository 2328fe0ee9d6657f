// The outcome templates of release 0.3.0. Forms made from them must keep working.
import type { Schemas } from './caller.js';

type QuestionInput = Schemas['QuestionInput'];
const options = (labels: Record<string, string>) => Object.entries(labels).map(([id, label]) => ({ id, label }));
const template = (name: string, description: string, questions: QuestionInput[]) => ({
  name,
  description,
  definition: { name, questions },
});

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
