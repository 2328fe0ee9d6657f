// The workflow of a new project: two screening stages and an extraction form.
import type { Schemas } from '@evidenced/client';
import type { ProjectApi } from '../../api/project-api';
import { agreementOf, TEAM_SIZES, type TeamSize } from '../../rules/team-size';

const options = (labels: Record<string, string>) => Object.entries(labels).map(([id, label]) => ({ id, label }));

const REASONS = options({
  population: 'Wrong population',
  intervention: 'Wrong intervention',
  comparator: 'Wrong comparator',
  outcome: 'Wrong outcomes',
  design: 'Wrong study design',
});

export const SAMPLE_QUESTIONS: Schemas['QuestionInput'][] = [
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

type Definition = { id: string; version: number; publishedVersion?: number | null };

/** Skips what already exists by name, so it can be repeated after a failure. */
export async function applyTemplate(api: ProjectApi, size: TeamSize, criteria: string): Promise<void> {
  const { reviewers, consensus } = TEAM_SIZES[size];
  const [profiles, forms, stages] = await Promise.all([
    api.all('/profiles', {}),
    api.all('/forms', {}),
    api.all('/stages', {}),
  ]);
  const named = (name: string) => (item: { name: string }) => item.name === name;
  const addStage = async (stage: Schemas['CreateStageRequest']) =>
    stages.some(named(stage.name)) || api.post('/stages', {}, stage);

  let requiresInclude: string | undefined;
  for (const name of ['Title and abstract', 'Full text']) {
    const definition: Schemas['ProfileDefinitionInput'] = {
      criteria: criteria || undefined,
      agreement: { ...agreementOf(size), unsureIsConflict: name === 'Full text' },
      exclusionReasons: REASONS,
      reasonRequired: name === 'Full text',
    };
    const profile: Definition = profiles.find(named(name)) ?? (await api.post('/profiles', {}, { name, definition }));
    if (!profile.publishedVersion)
      await api.post('/profiles/{profile}/publications', { profile: profile.id }, { baseVersion: profile.version });
    await addStage({ name, profileId: profile.id, requiresInclude });
    requiresInclude = profile.id;
  }

  const name = 'Data extraction';
  const form: Definition =
    forms.find(named(name)) ??
    (await api.post('/forms', {}, { name, capacity: { target: reviewers }, consensus, questions: SAMPLE_QUESTIONS }));
  await addStage({ name, formId: form.id, requiresInclude });
  const { version, publishedVersion } = await api.get('/forms/{form}', { form: form.id });
  if (!publishedVersion) await api.post('/forms/{form}/publications', { form: form.id }, { baseVersion: version });
}
