// Invented exports in the shape of SyRF's quantitative data.
import { generator } from './random.js';

const HEADINGS = `StudyId,Title,Authors,Year,Doi,SystematicSearchId,Reconciled,InvestigatorId,InvestigatorName,
Is this a reconciliation?,Sex of animals?,Type of outcome:,DateTimeDataEntered,ExperimentId,ExperimentLabel,CohortId,
CohortLabel,NumberOfAnimals,IsDiseaseModelControl,DiseaseModelId(s),DiseaseModelLabel(s),IsTreatmentControl,
TreatmentId(s),TreatmentLabel(s),OutcomeId,OutcomeLabel,GreaterIsWorse,TimeInMinute,OutcomeAverage,OutcomeAverageType,
OutcomeUnit,OutcomeError,ErrorType`.split(/,\n?/);

/** By heading. */
export type Row = Record<string, string | number>;

export const syrfFile = (rows: Row[], headings = HEADINGS) =>
  [headings, ...rows.map((row) => headings.map((heading) => String(row[heading] ?? '')))]
    .map((cells) => `${cells.map((cell) => (cell.includes(',') ? `"${cell}"` : cell)).join(',')}\r\n`)
    .join('');

export const headingsWithout = (unwanted: RegExp) => HEADINGS.filter((heading) => !unwanted.test(heading));

export const paper = (author: string, number = 1): Row => ({
  StudyId: `${String(number).padStart(8, '0')}-0000-4000-8000-000000000000`,
  Title: `${author}’s experiments on stroke in rats`,
  Authors: `${author}, Kari and Dahl, Ola`,
  Year: 2020,
  Doi: `10.5555/${number}`,
  Reconciled: 'False',
  InvestigatorId: 'ada',
  InvestigatorName: 'Ada',
  DateTimeDataEntered: '2024-01-05 10:00:00',
  ExperimentId: 'first',
  OutcomeId: 'infarct',
  OutcomeLabel: 'Infarct volume',
  GreaterIsWorse: 'True',
  TimeInMinute: 0,
  OutcomeAverageType: 'Mean',
  OutcomeUnit: 'mm3',
  ErrorType: 'SEM',
});

/** A procedure in parentheses is flagged as a control. Its id is its label. */
export function cohort(models: string[], treatments: string[], suffix = ''): Row {
  const flags = (names: string[]) => names.map((name) => (name.startsWith('(') ? 'True' : 'False')).join(';');
  const labels = (names: string[]) => names.join(';').replace(/[()]/g, '');
  const label = labels([...models, ...treatments]).replaceAll(';', ' + ') + suffix;
  return {
    CohortId: label,
    CohortLabel: label,
    IsDiseaseModelControl: flags(models),
    'DiseaseModelId(s)': labels(models),
    'DiseaseModelLabel(s)': labels(models),
    IsTreatmentControl: flags(treatments),
    'TreatmentId(s)': labels(treatments),
    'TreatmentLabel(s)': labels(treatments),
  };
}

export const measured = (mean: number, error: number, n: number): Row => ({
  OutcomeAverage: mean,
  OutcomeError: error,
  NumberOfAnimals: n,
});

/** A sham, a control and two doses. */
export const twoDoses = (study: Row): Row[] => [
  { ...study, ...cohort(['(Sham)'], ['(Saline)']), ...measured(4, 1, 6) },
  { ...study, ...cohort(['Stroke'], ['(Saline)']), ...measured(40, 3, 12) },
  { ...study, ...cohort(['Stroke'], ['Low']), ...measured(25, 4, 8) },
  { ...study, ...cohort(['Stroke'], ['High']), ...measured(16, 3, 8) },
];

type Random = ReturnType<typeof generator>;

const upTo = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

/** Each combination of sex, model and co-treatment has its own control. The sexes' cohorts have the same labels. */
function randomCohorts(random: Random, experiment: number): Row[] {
  const sexes = random(4) === 0 ? ['Male', 'Female'] : ['Male'];
  const models = [['Stroke'], ['Stroke', 'Diabetes']].slice(0, random(4) === 0 ? 2 : 1);
  const additions = [[], ['(Aspirin)']].slice(0, random(3) === 0 ? 2 : 1);
  const doses = upTo(1 + random(2)).map((dose) => `Drug ${experiment}.${dose}`);
  const healthy = [[], [['(Vehicle)']], [['(Vehicle)'], [doses[0]!]]][random(3)]!;
  const shamModel = random(2) === 0 ? ['(Sham)'] : [];
  const designs = [
    ...healthy.map((treatments) => cohort(shamModel, treatments)),
    ...models.flatMap((model) =>
      additions.flatMap((added) => ['(Vehicle)', ...doses].map((given) => cohort(model, [given, ...added]))),
    ),
  ];
  return sexes.flatMap((sex) =>
    designs.map((each) => ({ ...each, CohortId: `${each['CohortId']} ${sex}`, 'Sex of animals?': sex })),
  );
}

function randomOutcome(random: Random, cohorts: Row[], id: number): Row[] {
  const outcome = {
    OutcomeId: `outcome ${id}`,
    OutcomeLabel: ['Rotarod', 'Maze'][random(2)]!,
    'Type of outcome:': ['Behaviour', 'Histology'][random(2)]!,
    GreaterIsWorse: ['True', 'False'][random(2)]!,
    OutcomeUnit: ['%', 's', ''][random(3)]!,
    ErrorType: ['SD', 'SEM'][random(2)]!,
  };
  const times = [[0], [1], [0, 7], [9, 10, 100]][random(4)]!;
  return times.flatMap((TimeInMinute) =>
    cohorts
      .filter(() => random(25) > 0)
      .map((each) => ({
        ...each,
        ...outcome,
        TimeInMinute,
        OutcomeAverage: (200 + random(300)) / 10,
        OutcomeError: (30 + random(60)) / 10,
      })),
  );
}

/** A second experiment has either cohorts of its own, or other doses beside the first one's controls and shams. */
function randomExtraction(random: Random): Row[] {
  const sharesControls = random(3) === 0;
  const design = 1 + random(1e6);
  const sizes = new Map<string, number>();
  return upTo(1 + random(2)).flatMap((experiment) => {
    const cohorts = randomCohorts(sharesControls ? generator(design) : random, experiment).map((each) => {
      const id = `${each['CohortId']} ${sharesControls ? '' : experiment}`.trim();
      if (!sizes.has(id)) sizes.set(id, 5 + random(10));
      return { ...each, CohortId: id, NumberOfAnimals: sizes.get(id)!, ExperimentId: `experiment ${experiment}` };
    });
    return upTo(1 + random(2)).flatMap((outcome) => randomOutcome(random, cohorts, outcome));
  });
}

/** Seven papers by up to three reviewers each, in no order. */
export function randomExport(seed: number): string {
  const random = generator(seed * 7919);
  const authors = 'Lund Berg Vik Moe Aas Eide Holm'.split(' ');
  const rows = authors.flatMap((author, at) =>
    ['Ada', 'Bo', 'Cy'].slice(random(3)).flatMap((name, person) => {
      const session = {
        InvestigatorId: name,
        InvestigatorName: name,
        'Is this a reconciliation?': random(3) === 0 ? 'True' : 'False',
        DateTimeDataEntered: `2024-0${1 + random(9)}-1${person} 10:00:00`,
      };
      return randomExtraction(random).map((row) => ({ ...paper(author, at + 1), ...session, ...row }));
    }),
  );
  const shuffled = rows.map((row) => ({ row, place: random(1e6) })).sort((a, b) => a.place - b.place);
  return syrfFile(shuffled.map(({ row }) => row));
}
