// How the names read inside a conclusion. Pure.
import type { Schemas } from '@evidenced/client';

export type Phrases = Schemas['GradePhrases'];
type Definition = Schemas['GradeDefinition'];

const isAbsence = ({ intervention = '', comparator = '' }: Phrases): boolean =>
  comparator.trim().toLowerCase() === `no ${intervention.trim().toLowerCase()}`;

/** The suggestion's sentence, as it will read once these phrases are stored. */
export function sentenceWith(suggestion: Schemas['GradeSuggestion'], phrases?: Phrases): string {
  const { statement, template, absenceTemplate } = suggestion;
  if (!phrases || !template) return statement;
  return (absenceTemplate && isAbsence(phrases) ? absenceTemplate : template).replace(
    /\{(outcome|intervention|comparator)\}/g,
    (_, part: keyof Phrases) => phrases[part]?.trim() || `[${part}]`,
  );
}

/** The table with these phrases, or undefined if it has them already. */
export function withPhrases(definition: Definition, rowId: string, phrases: Phrases): Definition | undefined {
  const outcomePhrase = phrases.outcome.trim();
  const interventionPhrase = phrases.intervention?.trim() ?? definition.interventionPhrase;
  const comparatorPhrase = phrases.comparator?.trim() ?? definition.comparatorPhrase;
  const isStored =
    definition.rows.some((row) => row.id === rowId && row.outcomePhrase === outcomePhrase) &&
    definition.interventionPhrase === interventionPhrase &&
    definition.comparatorPhrase === comparatorPhrase;
  if (isStored) return undefined;
  const rows = definition.rows.map((row) => (row.id === rowId ? { ...row, outcomePhrase } : row));
  return { ...definition, interventionPhrase, comparatorPhrase, rows };
}
