// Domains and judgement scales in our own words. The tools' signalling questions are not ours to distribute.
import { options, template, type QuestionInput } from './template';

type Tool = {
  prefix: string;
  guidance: string;
  scale: Record<string, string>;
  domains: Record<string, string>;
  /** For a tool that judges each result of a study and ends in an overall judgement. */
  resultsLabel?: string;
};

function questions({ prefix, guidance, scale, domains, resultsLabel }: Tool): QuestionInput[] {
  const unit = resultsLabel === undefined ? undefined : `${prefix}.result`;
  const judgement = (id: string, label: string, measures: QuestionInput['measures']): QuestionInput[] => [
    { id: `${prefix}.${id}`, label, kind: 'choice', required: true, options: options(scale), unit, measures },
    { id: `${prefix}.${id}.support`, label: `${label}: reasons for the judgement`, kind: 'text', unit },
  ];
  const judgements = Object.entries(domains).flatMap(([id, label]) => judgement(id, label, 'biasDomain'));
  if (unit === undefined || resultsLabel === undefined)
    return judgements.map((question, at) => (at === 0 ? { ...question, help: guidance } : question));
  return [
    {
      id: unit,
      label: resultsLabel,
      help: `One for each result that you judge, such as “Mortality at 30 days”. ${guidance}`,
      kind: 'unit',
      required: true,
    },
    ...judgements,
    ...judgement('overall', 'Overall', 'biasOverall'),
  ];
}

export const BIAS_RANDOMISED = template(
  'Risk of bias: randomised trials',
  'Five domains and an overall judgement for each result, for use with the RoB 2 guidance.',
  questions({
    prefix: 'rob',
    guidance: 'Follow the guidance of RoB 2 (Sterne et al., BMJ 2019;366:l4898).',
    resultsLabel: 'Results assessed',
    scale: { low: 'Low', someConcerns: 'Some concerns', high: 'High', noInformation: 'No information' },
    domains: {
      randomisation: 'Randomisation',
      deviations: 'Departures from the assigned treatment',
      missing: 'Missing outcome data',
      measurement: 'Outcome measurement',
      reporting: 'Choice of the reported result',
    },
  }),
);

export const BIAS_NON_RANDOMISED = template(
  'Risk of bias: non-randomised studies',
  'Seven domains and an overall judgement for each result, for use with the ROBINS-I guidance of 2016.',
  questions({
    prefix: 'robins',
    guidance: 'Follow the guidance of ROBINS-I (Sterne et al., BMJ 2016;355:i4919).',
    resultsLabel: 'Results assessed',
    scale: {
      low: 'Low',
      moderate: 'Moderate',
      serious: 'Serious',
      critical: 'Critical',
      noInformation: 'No information',
    },
    domains: {
      confounding: 'Confounding',
      selection: 'Selection of participants',
      classification: 'Classification of treatments',
      deviations: 'Departures from the intended treatment',
      missing: 'Missing data',
      measurement: 'Outcome measurement',
      reporting: 'Choice of the reported result',
    },
  }),
);

export const BIAS_ANIMAL = template(
  'Risk of bias: animal studies',
  'Ten domains for each study, for use with the guidance of SYRCLE’s tool.',
  questions({
    prefix: 'syrcle',
    guidance: 'Follow the guidance of SYRCLE’s tool (Hooijmans et al., BMC Med Res Methodol 2014;14:43).',
    scale: { low: 'Low', unclear: 'Unclear', high: 'High' },
    domains: {
      sequence: 'Random allocation',
      baseline: 'Similar groups at baseline',
      concealment: 'Concealed allocation',
      housing: 'Random housing',
      carers: 'Blinded carers and investigators',
      sampling: 'Random choice of animals for assessment',
      assessors: 'Blinded outcome assessors',
      missing: 'Missing outcome data',
      reporting: 'Choice of the reported outcomes',
      other: 'Other problems',
    },
  }),
);
