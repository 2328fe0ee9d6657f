// A form's exports for analysis. Which of them it has depends on what its questions measure.
import { hasEffects, hasJudgements } from '../../rules/measures';
import type { Question } from '../../rules/tree';
import type { DownloadFile, DownloadRow, FormScope } from '../../components/exports/downloads';
import { figureFile, IMAGE_TYPES } from '../../components/exports/figure-files';

export const FIGURES = [
  { name: 'risk-of-bias-traffic-light.svg', label: 'Traffic lights' },
  { name: 'risk-of-bias-summary.svg', label: 'Summary' },
] as const;

type Table = `${'results' | 'results-codebook' | 'effects' | 'left-out' | 'risk-of-bias'}.${'csv' | 'xlsx'}`;
type Name = Table | 'risk-of-bias-robvis.csv' | (typeof FIGURES)[number]['name'];

const file = (name: Name, label?: string): DownloadFile<FormScope> => ({
  name,
  label,
  load: ({ api, form }) => api.file(`/forms/{form}/exports/${name}`, { form }),
});

const CHARACTERISTICS: DownloadRow<FormScope> = {
  title: 'Study characteristics',
  about: 'One row per study, for the table in your paper.',
  files: [
    {
      name: 'characteristics.xlsx',
      load: ({ api, form }) => api.file('/forms/{form}/exports/characteristics.xlsx', { form }),
    },
    {
      name: 'characteristics.csv',
      load: ({ api, form }) => api.file('/forms/{form}/exports/characteristics.csv', { form }, { bom: true }),
    },
  ],
};
const RESULTS: DownloadRow<FormScope> = {
  title: 'Results table',
  about: 'All final answers as one flat table, for R, Stata or Excel.',
  files: [
    file('results.xlsx'),
    file('results.csv'),
    file('results-codebook.csv', 'Codebook'),
    file('results-codebook.xlsx', 'Codebook for Excel'),
  ],
};
const EFFECTS: DownloadRow<FormScope> = {
  title: 'Effect table',
  about: 'One row per comparison, outcome and time, ready for metafor.',
  files: [file('effects.xlsx'), file('effects.csv')],
};
const JUDGEMENTS: DownloadRow<FormScope> = {
  title: 'Risk of bias',
  about: 'A table, its variant for robvis 0.3.0, and two figures in SVG.',
  files: [
    file('risk-of-bias.xlsx'),
    file('risk-of-bias.csv'),
    file('risk-of-bias-robvis.csv', 'For robvis'),
    ...FIGURES.map(({ name, label }) => file(name, label)),
  ],
};
const JOURNAL_FIGURES: DownloadRow<FormScope> = {
  title: 'Figures for a journal',
  about: 'The same two figures at print resolution. One of several pages comes as a ZIP.',
  files: FIGURES.flatMap(({ name, label }) =>
    IMAGE_TYPES.map((type) => ({
      name: name.replace(/svg$/, type),
      label: `${label} (${type.toUpperCase()})`,
      load: async ({ api, form }) =>
        figureFile(await api.file(`/forms/{form}/exports/${name}`, { form }, { journal: true }), type),
    })),
  ),
};
const LEFT_OUT: DownloadRow<FormScope> = {
  title: 'Left out',
  about: 'Each study or result that these files leave out, and why.',
  files: [file('left-out.xlsx'), file('left-out.csv')],
};

export const resultDownloads = (questions: Question[]): DownloadRow<FormScope>[] =>
  questions.length === 0
    ? []
    : [
        CHARACTERISTICS,
        RESULTS,
        ...(hasEffects(questions) ? [EFFECTS] : []),
        ...(hasJudgements(questions) ? [JUDGEMENTS, JOURNAL_FIGURES] : []),
        LEFT_OUT,
      ];
