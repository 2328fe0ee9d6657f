// A record's fields in a reviewer's words.
import type { Schemas } from '@evidenced/client';

const KINDS: Record<string, string> = {
  issn: 'ISSN or ISBN',
  accession: 'Accession number',
  affiliation: 'Affiliations',
  database: 'Database',
  note: 'Notes',
};

// PubMed's tags that screeners look for.
const TAGS = new Map(
  Object.entries({
    COIS: 'Conflicts of interest',
    CIN: 'Comment in',
    CON: 'Comment on',
    EIN: 'Erratum in',
    EFR: 'Erratum for',
    ROF: 'Retraction of',
    ECF: 'Expression of concern for',
    OAB: 'Other abstract',
  }),
);

// JOUR is absent: exports use it for letters and conference abstracts too.
const TYPES: Record<string, string> = {
  ABST: 'Abstract',
  BOOK: 'Book',
  EDBOOK: 'Edited book',
  CHAP: 'Book chapter',
  CONF: 'Conference proceedings',
  CPAPER: 'Conference paper',
  ELEC: 'Web page',
  NEWS: 'Newspaper article',
  PAT: 'Patent',
  RPRT: 'Report',
  THES: 'Thesis',
  UNPB: 'Unpublished work',
};

export function typeAndLanguage(study: Schemas['StudyRow']): string {
  const type = study.publicationTypes ?? TYPES[study.referenceType ?? ''];
  return [type && `Type: ${type}`, study.language && `Language: ${study.language}`].filter(Boolean).join(' · ');
}

/** Names and values. Records of one study may disagree about its type and language, so each gives its own. */
export function fieldsOf({ record, otherFields = [] }: Schemas['CitationView']): [string, string][] {
  const own = {
    Type: record.publicationTypes,
    Language: record.language,
    Volume: record.volume,
    Issue: record.issue,
    Pages: record.pages ?? record.articleNumber,
    Publisher: record.publisher,
    Editors: record.editors,
  };
  return [
    ...Object.entries(own).filter((entry): entry is [string, string] => Boolean(entry[1])),
    ...otherFields.map(({ name, kind, value, shortened }): [string, string] => [
      KINDS[kind ?? ''] ?? TAGS.get(name) ?? name,
      shortened ? `${value}… (shortened)` : value,
    ]),
  ];
}
