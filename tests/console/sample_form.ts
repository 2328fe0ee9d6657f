// The extraction form that releases up to 0.4.0 gave a new project. It must keep working.
import type { QuestionInput } from '../../web/src/rules/templates.js';

const options = (labels: Record<string, string>) => Object.entries(labels).map(([id, label]) => ({ id, label }));

export const SAMPLE_QUESTIONS: QuestionInput[] = [
  {
    id: 'design',
    section: 'Methods and participants',
    label: 'Study design',
    kind: 'choice',
    required: true,
    options: options({ randomised: 'Randomised trial', cohort: 'Cohort', caseControl: 'Case-control', other: 'Other' }),
  },
  { id: 'participants', label: 'Number of participants', kind: 'integer', required: true, min: '1' },
  { id: 'population', label: 'Population and setting', kind: 'text' },
  { id: 'meanAge', label: 'Mean age in years', kind: 'decimal', min: '0', max: '120' },
  { id: 'recruitmentStart', label: 'Start of recruitment', kind: 'date' },
  { id: 'registered', label: 'Was the study registered?', kind: 'boolean' },
  {
    id: 'registration',
    label: 'Registration number',
    kind: 'text',
    parent: { questionId: 'registered', anyOf: ['true'] },
  },
  {
    id: 'funding',
    label: 'Funding',
    kind: 'multichoice',
    options: options({ public: 'Public', industry: 'Industry', charity: 'Charity' }),
  },
  { id: 'arm', section: 'Arms and results', label: 'Study arms', kind: 'unit' },
  { id: 'armSize', label: 'Participants in this arm', kind: 'integer', unit: 'arm', min: '1' },
  { id: 'outcome', label: 'Outcomes', kind: 'unit', help: 'One for each measure and arm.' },
  { id: 'outcomeArm', label: 'Measured in', kind: 'reference', unit: 'outcome', target: 'arm' },
  {
    id: 'results',
    label: 'Results',
    kind: 'series',
    unit: 'outcome',
    help: 'Weeks from baseline, mean and standard deviation.',
  },
  {
    id: 'bias',
    section: 'Risk of bias',
    label: 'Risk of bias concerns',
    kind: 'multichoice',
    split: true,
    options: options({
      selection: 'Selection',
      missingData: 'Missing data',
      measurement: 'Measurement',
      reporting: 'Reporting',
    }),
  },
  { id: 'biasSupport', label: 'Support for the judgement', kind: 'text', parent: { questionId: 'bias' } },
];
