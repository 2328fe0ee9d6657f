// The searches of the main story: real exports from EVIDENCED_TEST_DATA, or else the project's invented studies.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { testData } from '../http/support/data.js';

export type Searches = {
  title: string;
  criteria: string;
  files: { source: string; name: string; text: string; records: number; present: number }[];
  hasDoubtfulPair: boolean;
  /** Each is queued with its article. */
  errata: number;
  records: number;
  studies: number;
  /** How their titles begin. Every other study is excluded on its abstract. */
  included: [string, string];
  /** Included on its abstract, and excluded on its full text. */
  disputed: string;
};

/** The three files share one DOI. Embase has two errata that repeat their articles' titles, and are no duplicates. */
function vendors(directory: string): Searches {
  const file = (source: string, name: string, present: number) => ({
    source,
    name,
    text: readFileSync(join(directory, name), 'utf8'),
    records: 10,
    present,
  });
  return {
    title: 'New dinosaurs of the Cretaceous',
    criteria: 'Descriptions of new species.\nNo reviews or errata.',
    files: [file('Embase', 'embase.ris', 0), file('Scopus', 'scopus.ris', 0), file('CINAHL', 'ebsco.csv', 1)],
    hasDoubtfulPair: false,
    errata: 2,
    records: 30,
    studies: 29,
    included: ['A new abelisaurid', 'A new spinosaurid'],
    disputed: 'Diving dinosaurs',
  };
}

type Study = Record<'title' | 'authors' | 'journal' | 'doi' | 'abstract', string> & { year: number };

/** The two files share two DOIs. One more study is in both, the second time a year later and without its DOI. */
function samples(): Searches {
  const studies: Study[] = JSON.parse(readFileSync('examples/studies.json', 'utf8')).studies;
  const ris = studies
    .slice(0, 7)
    .map(({ title, authors, year, journal, doi, abstract }) =>
      [
        'TY  - JOUR',
        `TI  - ${title}`,
        ...authors.split(', ').map((author) => `AU  - ${author}`),
        `PY  - ${year}`,
        `JO  - ${journal}`,
        `DO  - ${doi}`,
        `AB  - ${abstract}`,
        'ER  - \n',
      ].join('\n'),
    );
  const csv = [...studies.slice(5, 10), { ...studies[4]!, year: studies[4]!.year + 1, doi: '' }].map(
    ({ title, authors, year, journal, doi, abstract }) =>
      [title, authors.replaceAll(',', ';'), year, journal, doi, abstract].map((cell) => `"${cell}"`).join(','),
  );
  return {
    title: 'Self-management of asthma',
    criteria: 'Randomised trials of supported self-management for adults with asthma.\nNo pilot or feasibility trials.',
    files: [
      { source: 'Embase', name: 'embase.ris', text: ris.join('\n'), records: 7, present: 0 },
      {
        source: 'CINAHL',
        name: 'cinahl.csv',
        text: ['Title,Authors,Year,Journal,DOI,Abstract', ...csv].join('\n'),
        records: 6,
        present: 2,
      },
    ],
    hasDoubtfulPair: true,
    errata: 0,
    records: 13,
    studies: 10,
    included: ['Nurse-led education and adherence to inhaled treatment in older', 'Community pharmacist review'],
    disputed: 'Does text-message',
  };
}

const real = testData('imports/public');
export const searches = real.skip ? samples() : vendors(real.path);
