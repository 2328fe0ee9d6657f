// What the Exports page offers: one row per export, one file per format.
import { problemOf, type ProjectApi } from '../../api/project-api';

export type Files = Pick<ProjectApi, 'file'>;

/** Every export takes `asOf`. */
export const filesAsOf = (api: Files, asOf?: string): Files => ({
  file: (path, ids, query) =>
    api.file(path, ids, Object.assign({ asOf }, query)).catch((error: unknown) => {
      throw asOf && problemOf(error, 'NotFound')
        ? new Error('This did not exist yet on that day.', { cause: error })
        : error;
    }),
});

export type ProjectScope = { api: Files; names: boolean; readable: boolean };
export type ManuscriptScope = { api: Files };
export type FormScope = ProjectScope & { form: string };

/** The button shows `label`, or else the extension of `name`. */
export type DownloadFile<Scope> = {
  name: string;
  label?: string;
  load: (scope: Scope) => Promise<Blob>;
};
export type DownloadRow<Scope> = { title: string; about: string; files: DownloadFile<Scope>[] };

export const extensionOf = (name: string): string => name.replace(/^.*\./, '');

const safeName = (part = ''): string => [...part.replace(/[\\/:*?"<>|\s]+/g, ' ')].slice(0, 50).join('').trim();

/** What a download is saved as, such as `Extraction - Results table - Codebook.csv`. Safe on every file system. */
export function savedName(parts: (string | undefined)[], name: string): string {
  return `${parts.map(safeName).filter(Boolean).join(' - ')}.${extensionOf(name)}`;
}

// Excel and Word need the byte order mark to read accents.
export const MANUSCRIPT_DOWNLOADS: DownloadRow<ManuscriptScope>[] = [
  {
    title: 'Included studies',
    about: 'As a table, or as RIS for a reference manager.',
    files: [
      { name: 'included.xlsx', load: ({ api }) => api.file('/exports/included-studies.xlsx', {}) },
      { name: 'included.csv', load: ({ api }) => api.file('/exports/included-studies.csv', {}, { bom: true }) },
      { name: 'included.ris', load: ({ api }) => api.file('/exports/included-studies.ris', {}) },
    ],
  },
  {
    title: 'Full-text exclusions',
    about: 'Each with its reason. They add up to the numbers in the PRISMA diagram.',
    files: [
      {
        name: 'excluded.xlsx',
        load: ({ api }) => api.file('/exports/excluded-studies.xlsx', {}),
      },
      {
        name: 'excluded.csv',
        load: ({ api }) => api.file('/exports/excluded-studies.csv', {}, { bom: true }),
      },
    ],
  },
  {
    title: 'No longer included',
    about: 'In an update: the studies of the previous version that left, each with its reason.',
    files: [
      { name: 'dropped.xlsx', load: ({ api }) => api.file('/exports/dropped-studies.xlsx', {}) },
      { name: 'dropped.csv', load: ({ api }) => api.file('/exports/dropped-studies.csv', {}, { bom: true }) },
    ],
  },
  {
    title: 'Methods',
    about: 'The manuscript’s methods as plain text. What you must add is in square brackets.',
    files: [
      {
        name: 'methods.txt',
        load: ({ api }) => api.file('/exports/methods.txt', {}, { bom: true }),
      },
    ],
  },
];

export const PROJECT_DOWNLOADS: DownloadRow<ProjectScope>[] = [
  {
    title: 'The whole review',
    about:
      'Studies, decisions and answers in one archive, without work on removed studies. Only the second has the PDFs.',
    files: [
      {
        name: 'review.zip',
        load: ({ api, names }) => api.file('/exports/review.zip', {}, { names }),
      },
      {
        name: 'review.zip',
        label: 'ZIP with PDFs',
        load: ({ api, names }) => api.file('/exports/review.zip', {}, { names, files: true }),
      },
    ],
  },
  {
    title: 'References',
    about: 'For a reference manager or a bulk update.',
    files: (['ris', 'xlsx', 'csv'] as const).map((type) => ({
      name: `references.${type}`,
      load: ({ api }) => api.file(`/exports/references.${type}`, {}),
    })),
  },
  {
    title: 'Sources of the studies',
    about: 'Every search that found each study, for reporting inclusions by database.',
    files: [{ name: 'study-sources.csv', load: ({ api }) => api.file('/exports/study-sources.csv', {}) }],
  },
  {
    title: 'Screening results',
    about: 'One row per study, with its result at each screening stage.',
    files: [
      { name: 'screening.csv', load: ({ api, readable }) => api.file('/exports/screening.csv', {}, { readable }) },
    ],
  },
  {
    title: 'Screening decisions',
    about: 'The votes, with their reasons.',
    files: [
      {
        name: 'decisions.csv',
        load: ({ api, names, readable }) => api.file('/exports/decisions.csv', {}, { names, readable }),
      },
    ],
  },
  {
    title: 'Quotes for exclusions',
    about: 'The passages that support exclusions, with their pages.',
    files: [
      {
        name: 'exclusion-quotes.csv',
        load: ({ api, names }) => api.file('/exports/exclusion-quotes.csv', {}, { names }),
      },
    ],
  },
];

function tables(table: 'answers' | 'series', gold: boolean): DownloadFile<FormScope>[] {
  return (['xlsx', 'csv'] as const).map((type) => ({
    name: `${table}.${type}`,
    load: ({ api, form, names, readable }) =>
      api.file(`/forms/{form}/exports/${table}.${type}`, { form }, { gold, names, readable }),
  }));
}

function quotes(gold: boolean): DownloadFile<FormScope> {
  return {
    name: `${gold ? 'final-' : ''}quotes.csv`,
    label: gold ? 'Final' : 'Reviewers’',
    load: ({ api, form, names }) => api.file('/forms/{form}/exports/quotes.csv', { form }, { gold, names }),
  };
}

export const FORM_DOWNLOADS: DownloadRow<FormScope>[] = [
  { title: 'Final answers', about: 'One set of answers per study.', files: tables('answers', true) },
  { title: 'Final time series', about: 'One row per time point of the final answers.', files: tables('series', true) },
  { title: 'Reviewers’ answers', about: 'Each reviewer’s completed forms.', files: tables('answers', false) },
  { title: 'Quotes', about: 'The passage and page behind each answer, as CSV.', files: [quotes(true), quotes(false)] },
];
