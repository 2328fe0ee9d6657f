// Domains and judgement scales in our own words. The tools' signalling questions are not ours to distribute.
import { options, template, withFirst, type QuestionInput } from './template';

export type Tool = {
  prefix: string;
  guidance: string;
  scale: Record<string, string>;
  domains: Record<string, string>;
};

export const judgesBias = ({ measures }: QuestionInput): boolean =>
  measures === 'biasDomain' || measures === 'biasOverall';

/** With a `unit`, each of its instances is judged, and gets an overall judgement too. Otherwise the study is judged. */
function judgements({ prefix, scale, domains }: Tool, unit?: string): QuestionInput[] {
  const judgement = (id: string, label: string, measures: QuestionInput['measures']): QuestionInput[] => [
    { id: `${prefix}.${id}`, label, kind: 'choice', required: true, options: options(scale), unit, measures },
    { id: `${prefix}.${id}.support`, label: `${label}: reasons`, kind: 'text', unit },
  ];
  return [
    ...Object.entries(domains).flatMap(([id, label]) => judgement(id, label, 'biasDomain')),
    ...(unit ? judgement('overall', 'Overall', 'biasOverall') : []),
  ];
}

export const biasSection = (tool: Tool, unit?: string): QuestionInput[] =>
  withFirst({ section: 'Risk of bias', help: tool.guidance }, judgements(tool, unit));

/** For a form without outcome tables, where the reviewer names the results. */
function namedResults(tool: Tool): QuestionInput[] {
  const id = `${tool.prefix}.result`;
  const help = `One for each result that you judge, such as “Mortality at 30 days”. ${tool.guidance}`;
  return [{ id, label: 'Results assessed', help, kind: 'unit', required: true }, ...judgements(tool, id)];
}

export const ROB_2: Tool = {
  prefix: 'rob',
  guidance: 'Follow the guidance of RoB 2 (Sterne et al., BMJ 2019;366:l4898).',
  scale: { low: 'Low', someConcerns: 'Some concerns', high: 'High', noInformation: 'No information' },
  domains: {
    randomisation: 'Randomisation',
    deviations: 'Departures from the assigned treatment',
    missing: 'Missing outcome data',
    measurement: 'Outcome measurement',
    reporting: 'Choice of the reported result',
  },
};

export const BIAS_RANDOMISED = template(
  'Risk of bias: randomised trials',
  'Five domains and an overall judgement for each result, for use with the RoB 2 guidance.',
  namedResults(ROB_2),
);

export const ROBINS_I: Tool = {
  prefix: 'robins',
  guidance: 'Follow the guidance of ROBINS-I (Sterne et al., BMJ 2016;355:i4919).',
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
};

export const BIAS_NON_RANDOMISED = template(
  'Risk of bias: non-randomised studies',
  'Seven domains and an overall judgement for each result, for use with the ROBINS-I guidance of 2016.',
  namedResults(ROBINS_I),
);

export const SYRCLE: Tool = {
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
};

export const BIAS_ANIMAL = template(
  'Risk of bias: animal studies',
  'Ten domains for each study, for use with the guidance of SYRCLE’s tool.',
  biasSection(SYRCLE),
);

export const ANY_DESIGN: Tool = {
  prefix: 'bias',
  guidance: 'These domains follow no published tool. Judge them as your protocol says.',
  scale: SYRCLE.scale,
  domains: {
    selection: 'Selection of participants',
    missing: 'Missing data',
    measurement: 'Measurement',
    reporting: 'Choice of the reported results',
  },
};
