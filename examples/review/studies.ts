// The example's studies. Every name, place, journal and number is fictional.

export type Reference = {
  doi?: string;
  customId?: string;
  title: string;
  authors: string;
  year: number;
  abstract: string;
};
export type Arm = { n: number; mean: number; sd: number; events: number };
/** The one domain in which a trial is not at low risk of bias. */
export type Flaw = 'randomisation' | 'missing' | 'reporting';
export type Trial = Reference & { programme: string; setting: string; arms: [Arm, Arm]; flaw?: Flaw };
export type Ineligible = Reference & {
  reason: 'population' | 'intervention' | 'comparator' | 'design';
  evidence: string;
};

export const JOURNAL = 'Journal of Fictional Trials';
export const ARMS = ['Self-management', 'Usual care'] as const;
export const TIME = '6 months';

const SURNAMES = [
  'Aldery',
  'Brackwell',
  'Corvane',
  'Dunmarsh',
  'Elstowe',
  'Farrowby',
  'Galdane',
  'Holmqvar',
  'Ivensby',
  'Jorvale',
  'Kestrow',
  'Lindvane',
  'Morwick',
  'Norrale',
  'Ostervane',
  'Pellwick',
  'Quarrend',
];
const SETTINGS = [
  'general practices in Northmere',
  'outpatient clinics in Santa Irena',
  'community pharmacies in Valdoria',
];
const pick = <T>(list: readonly T[], at: number): T => list[at % list.length]!;

/** 10.5555 is the DOI prefix for examples. */
const reference = (number: number, title: string, abstract: string): Reference => ({
  doi: `10.5555/fictional.${101 + number}`,
  title,
  authors: [0, 5, 11]
    .map((step) => `${pick(SURNAMES, number + step)} ${pick([...'AEJKMRT'], number + step)}`)
    .join('; '),
  year: 2013 + ((number * 5) % 12),
  abstract: `Fictional study. ${abstract}`,
});

type Numbers = [n: number, mean: number, sd: number, events: number];
const RESULTS: [programme: string, treated: Numbers, control: Numbers, flaw?: Flaw][] = [
  ['Nurse-led education', [84, 1.12, 0.81, 14], [82, 1.54, 0.88, 23]],
  ['A written action plan', [121, 1.31, 0.92, 25], [118, 1.55, 0.95, 34]],
  ['Telephone coaching', [46, 0.98, 0.74, 6], [47, 1.59, 0.86, 13], 'randomisation'],
  ['A smartphone diary', [152, 1.27, 0.85, 33], [149, 1.42, 0.9, 38]],
  ['Inhaler training by pharmacists', [64, 1.18, 0.88, 11], [66, 1.63, 0.97, 18]],
  ['Peer-led group meetings', [38, 1.44, 0.96, 10], [36, 1.49, 0.91, 9], 'missing'],
  ['Peak-flow monitoring at home', [97, 1.21, 0.79, 17], [99, 1.52, 0.84, 27], 'reporting'],
  ['An online course', [203, 1.35, 0.93, 41], [198, 1.57, 0.98, 55]],
  ['Home visits by health workers', [55, 1.07, 0.83, 9], [53, 1.64, 0.94, 19], 'randomisation'],
  ['Text-message reminders', [73, 1.38, 0.87, 16], [75, 1.51, 0.82, 18]],
  ['Shared decision making', [110, 1.16, 0.77, 19], [108, 1.53, 0.89, 31]],
  ['A self-help workbook', [68, 1.24, 0.86, 12], [70, 1.58, 0.93, 20]],
];

const arm = ([n, mean, sd, events]: Numbers): Arm => ({ n, mean, sd, events });

export const TRIALS: Trial[] = RESULTS.map(([programme, treated, control, flaw], at) => ({
  ...reference(
    at,
    `${programme} for adults with asthma: a randomised trial`,
    `We randomised adults with asthma, from ${pick(SETTINGS, at)}, to ${programme.toLowerCase()} or usual care. ` +
      `After ${TIME}, we compared the outcomes of ${treated[0] + control[0]} participants.`,
  ),
  programme,
  setting: pick(SETTINGS, at),
  arms: [arm(treated), arm(control)],
  flaw,
}));

/** Both reviewers took its standard errors for standard deviations. */
export const MISREAD = TRIALS[4]!;
/** The visitor has yet to extract its numbers. */
export const UNFINISHED = TRIALS[11]!;
/** So the visitor's work does not outdate the rating of that outcome. */
export const reportsExacerbations = (trial: Trial): boolean => trial !== UNFINISHED;

const ineligible = (
  first: number,
  rows: [title: string, reason: Ineligible['reason'], evidence: string][],
): Ineligible[] =>
  rows.map(([title, reason, evidence], at) => ({ ...reference(first + at, title, evidence), reason, evidence }));

export const EXCLUDED_REPORTS = ineligible(12, [
  ['An asthma school at the workplace', 'design', 'Participants chose their own group.'],
  ['How much coaching do people with asthma need?', 'comparator', 'Both groups were coached, and none had usual care.'],
  ['Action plans for chronic airway disease', 'population', 'All participants had COPD, and none had asthma.'],
]).map((study) => ({
  ...study,
  abstract: 'Fictional study. We compared two groups of adults after a self-management programme.',
}));

export const EXCLUDED_ABSTRACTS = ineligible(15, [
  [
    'What patients think of their asthma action plans: an interview study',
    'design',
    'We interviewed 24 adults about their plans.',
  ],
  ['Airway inflammation after ozone exposure in mice', 'population', 'Forty mice breathed ozone or filtered air.'],
  [
    'Two doses of an inhaled steroid in moderate asthma',
    'intervention',
    'Adults were randomised to one of two doses of a drug.',
  ],
  [
    'Twenty years of self-management research: an editorial',
    'design',
    'We comment on earlier trials and report no new data.',
  ],
  ['Teaching parents of wheezing toddlers', 'population', 'We enrolled children aged one to three years.'],
  [
    'Air purifiers in the bedroom and night-time symptoms',
    'intervention',
    'Homes were given a working or a sham purifier.',
  ],
  ['Inhaler technique in a national survey', 'design', 'We surveyed 2,140 inhaler users on one occasion.'],
  ['Self-monitoring of weight in heart failure', 'population', 'All participants had heart failure.'],
  ['The cost of emergency visits for breathlessness', 'design', 'We analysed ten years of insurance claims.'],
  ['Vitamin supplements in winter and lung function', 'intervention', 'Adults took a supplement or a placebo.'],
  ['Severe bronchospasm in a baker: a case report', 'design', 'We describe one patient.'],
  ['A board game about asthma for primary schools', 'population', 'Pupils aged seven to ten played the game in class.'],
]);

/** Only the colleague has voted on these. */
export const UNSCREENED = ineligible(27, [
  [
    'Stable dust and asthma in racehorses',
    'population',
    'We examined the airways of 60 horses in two kinds of stable.',
  ],
  [
    'A monthly antibody injection for severe asthma',
    'intervention',
    'Adults were randomised to a new drug or a placebo, with no education.',
  ],
  ['Why action plans stay in the drawer: a letter', 'design', 'This letter gives an opinion and reports no study.'],
]);

/** The visitor included it, and the colleague did not. */
export const DISPUTED = ineligible(30, [
  [
    'Self-management lessons for children with asthma: a randomised trial',
    'population',
    'We randomised 90 children aged 6 to 11 years. No adults took part.',
  ],
])[0]!;

/** Too unlike its twin for an automatic merge. */
export const LIKELY_DUPLICATE: Ineligible = {
  ...EXCLUDED_ABSTRACTS[0]!,
  doi: undefined,
  customId: 'FICTIONAL-1',
  title: 'What patients think of their asthma action plans',
  year: EXCLUDED_ABSTRACTS[0]!.year + 1,
};

export const identifierOf = ({ doi, customId }: Reference): string => customId ?? doi!;
