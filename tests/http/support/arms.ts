// Two reviewers' arms in one trial, and what a comparison shows of them.
import type { Schemas } from './caller.js';
import type { Changes } from './corrections.js';

/** The arm with this id has one result, of 50 participants. */
export const arm = (id: number, name: string, events: number, isControl = false): Changes => ({
  [`arm=${id}`]: name,
  [`arm=${id}/control`]: isControl,
  [`arm=${id}/outcome=1${id}`]: 'Death',
  [`arm=${id}/outcome=1${id}/events`]: events,
  [`arm=${id}/outcome=1${id}/n`]: 50,
});

export const DRUG_AND_PLACEBO = { ...arm(1, 'Drug', 5), ...arm(2, 'Placebo', 9, true) };

type Row = Schemas['ComparisonRow'];

const valuesOf = ({ values }: Row) => values.map(({ value }) => String(value)).sort();

/** As `question: value | value`, for each row in which the reviewers differ. */
export const differencesIn = ({ rows }: Schemas['ComparisonView']): string[] =>
  rows
    .filter(({ agreed }) => !agreed)
    .map((row) => `${row.question}: ${valuesOf(row).join(' | ')}`)
    .sort();

/** The names in each row of an arm. */
export const armsIn = ({ rows }: Schemas['ComparisonView']): string[] =>
  rows
    .filter(({ question }) => question === 'arm')
    .map((row) => valuesOf(row).join(' | '))
    .sort();

/** Takes each of these values in the row where a reviewer gave it and another differs. */
export const taking = ({ rows }: Schemas['ComparisonView'], ...wanted: Schemas['AnswerValue'][]) =>
  wanted.map((value) => {
    const { question, path } = rows.find((row) => !row.agreed && row.values.some((given) => given.value === value))!;
    return { question, path, value, baseRevision: null };
  });
