// From the fields of an upload form to the options of its request.
import type { ImportOptions } from '@evidenced/client';

export const STUDY_FIELDS = {
  title: 'Title',
  abstract: 'Abstract',
  authors: 'Authors',
  year: 'Year',
  journal: 'Journal',
  volume: 'Volume',
  issue: 'Issue',
  pages: 'Pages',
  articleNumber: 'Article number',
  referenceType: 'Type of publication',
  publisher: 'Publisher',
  editors: 'Editors',
  retraction: 'Retraction notice',
  publicationTypes: 'Publication types',
  language: 'Language',
  headings: 'Subject headings',
  concern: 'Expression of concern',
  keywords: 'Keywords',
  doi: 'DOI',
  pmid: 'PubMed ID',
  openAlexId: 'OpenAlex ID',
  customId: 'Your own identifier',
  url: 'Link',
  pdfRelativePath: 'Path of the full text',
};

export const FIELD_NAMES: Record<string, string> = {
  ...STUDY_FIELDS,
  supplementPaths: 'Paths of supplements',
  label: 'Extra information',
  ignore: 'Ignore',
};

/** The filled-in fields named `GROUP:KEY`, as pairs of key and value. */
export function pairsOf(data: FormData, group: string): [string, string][] {
  return [...data].flatMap(([name, value]): [string, string][] =>
    name.startsWith(`${group}:`) && value ? [[name.slice(group.length + 1), String(value)]] : [],
  );
}

export function readingOptions(data: FormData): ImportOptions {
  const option = (name: string) => String(data.get(name) ?? '').trim() || undefined;
  const mapped = pairsOf(data, 'column');
  return {
    columns: Object.fromEntries(
      mapped.filter(([, field]) => field in FIELD_NAMES && field !== 'label'),
    ) as ImportOptions['columns'],
    labels: mapped.filter(([, field]) => field === 'label').map(([column]) => column),
    sheet: option('sheet'),
    headerRow: Number(option('headerRow')) || undefined,
    delimiter: option('delimiter') as ImportOptions['delimiter'],
  };
}

/** The reviewers whom Rayyan names in the notes of an export. CSV doubles the quotes. */
export function rayyanNames(text: string): string[] {
  const lists = text.match(/RAYYAN-INCLUSION: *\{[^}]*\}/g) ?? [];
  return [...new Set(lists.flatMap((list) => [...list.matchAll(/"([^"]+)"+ *=>/g)].map((match) => match[1]!)))];
}

/** The investigators in SyRF's export of screening: their names, or their ids if it is blinded. Its rows end with them. */
export function syrfNames(text: string): string[] {
  if (!/,InvestigatorIds?,.*ScreeningDecisions?,ScreeningStatus\s/.test(text.slice(0, 2000))) return [];
  const rows = text.matchAll(
    /,([\da-f;-]{36,999}),(?:("[^"]+"|[^\d,][^,\n]*),)?(?:\d[^,\n]*,)?(?:(?:In|Ex)cluded;?)+,\w+\r?$/gm,
  );
  const lists = [...rows].map(([, ids, names]) => names?.replaceAll('"', '') ?? ids!);
  return [...new Set(lists.flatMap((list) => list.split(';').map((name) => name.trim())))];
}
