// The example's protocol and summary of findings. Like the studies, they are fictional.
import type { Schemas } from '@evidenced/client';

export const STATEMENTS = {
  kind: 'intervention',
  subjects: 'people',
  question: 'In adults with asthma, do self-management programmes improve asthma control and prevent exacerbations?',
  population: 'Adults with asthma',
  intervention: 'A self-management programme, such as education, coaching or an action plan',
  comparator: 'Usual care',
  registry: 'Fictional Register of Reviews',
  registrationNumber: 'FICTIONAL-0001',
  protocolLocation: 'https://example.org/fictional-protocol',
  authorContact: 'We did not contact the authors of the trials, who are fictional.',
  funding: 'This fictional review had no funding.',
  interests: 'Its fictional authors have no competing interests.',
  aiUse: 'Its fictional authors used no AI tools.',
  dataAvailability: 'The forms, the extracted data and the R scripts are in the fictional supplement.',
} satisfies Schemas['ProtocolStatementsInput'];

/** Made after the protocol is marked as registered, so it is an amendment. */
export const AMENDED = {
  statements: { ...STATEMENTS, comparator: 'Usual care, with or without a leaflet' },
  reason: 'In several fictional clinics, a leaflet is part of usual care.',
};

/** By the source of an import. */
export const SEARCHES: Record<string, Schemas['SearchDetails']> = {
  'Fictional Index': {
    platform: 'Fictional Search',
    searchedOn: '2025-03-03',
    strategy: [
      '1 exp Asthma/ or asthma*.ti,ab.',
      '2 exp Self-Management/ or (self-manag* or action plan* or coach*).ti,ab.',
      '3 1 and 2',
    ].join('\n'),
  },
  'Fictional Abstracts': {
    platform: 'Fictional Library',
    searchedOn: '2025-03-04',
    strategy: 'asthma* AND (self-manag* OR "action plan*" OR educat*)',
  },
};

/** Of the exacerbations. The visitor rates asthma control. */
export const JUDGEMENT: Schemas['GradeJudgementInput'] = {
  design: 'randomised',
  size: 'moderate',
  steps: [
    {
      domain: 'riskOfBias',
      levels: 1,
      reason: 'One trial lost a third of one group, and three raised concerns about randomisation or reporting.',
    },
    { domain: 'inconsistency', levels: 0 },
    { domain: 'indirectness', levels: 0 },
    { domain: 'imprecision', levels: 0 },
    { domain: 'publicationBias', levels: 0 },
  ],
};
