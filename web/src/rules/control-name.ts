// The names of a control arm. The daemon's control_name.c has the same words, and tests/fixtures/controls.json tests both.
import vocabulary from '@evidenced/vocabulary';
import { foldName } from './folding';

const CERTAIN = `${vocabulary.CONTROL_IN_PLOT_LABELS}|${vocabulary.CONTROL_IN_ARM_NAMES}`;
const WHOLE = new RegExp(`^(?:${CERTAIN})$`);
const PART = new RegExp(` (?:${CERTAIN}|${vocabulary.CONTROL_IN_PROPOSALS}) `);

/** The whole name can mean nothing else. Only such an arm becomes the control without a question, as in an import. */
export const namesControl = (name: string): boolean => WHOLE.test(foldName(name));

/** A part of the name is enough, as in “Matching placebo”. “Tight control” passes too, so this is only a hint. */
export const suggestsControl = (name: string): boolean =>
  PART.test(` ${foldName(name).replace(/[^\p{L}\d]+/gu, ' ')} `);

/** The arms that could be the control. “Placebo” can mean nothing else, so it rules out “Active comparator”. */
export function likelyControls(names: string[]): string[] {
  const certain = names.filter(namesControl);
  return certain.length > 0 ? certain : names.filter(suggestsControl);
}
