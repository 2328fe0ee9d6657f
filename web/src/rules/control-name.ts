// The names of a control arm. The daemon's control_name.c has the same words, and tests/fixtures/controls.json tests both.
import vocabulary from '@evidenced/vocabulary';
import { foldName } from './folding';

const CONTROL = new RegExp(
  ` (?:${vocabulary.CONTROL_IN_PLOT_LABELS}|${vocabulary.CONTROL_IN_ARM_NAMES}|${vocabulary.CONTROL_IN_PROPOSALS}) `,
);

/** A part of the name is enough, as in “Matching placebo”, because a person sees the proposal. */
export const suggestsControl = (name: string): boolean =>
  CONTROL.test(` ${foldName(name).replace(/[^\p{L}\d]+/gu, ' ')} `);
