// Where the meaning of an analysis's outcomes is stored. Pure.
import type { ListedOutcome } from '../../../components/outcome-list/listed-outcome';
import { sameName } from '../../../rules/analysis';
import { basisOfAnalysis } from '../../../rules/outcome-meaning';
import type { Definition } from '../definition';

/** The server returns a definition with today's names of the listed outcomes. */
export const listedOutcomesOf = ({ outcomes: names }: Definition, listed: ListedOutcome[]): ListedOutcome[] =>
  listed.filter(({ label }) => names.some((name) => sameName(name, label)));

/** The listed outcomes that lack what this analysis needs. A direction holds only for the listed scale. */
export function unconfirmedOutcomes(definition: Definition, listed: ListedOutcome[]): ListedOutcome[] {
  const isOfEvents = basisOfAnalysis(definition) === 'event';
  return listedOutcomesOf(definition, listed).filter(({ outcome: { event, direction, unit } }) =>
    isOfEvents ? !event : !direction && sameName(unit, definition.unit),
  );
}
