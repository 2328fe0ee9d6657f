// The conclusions of the summary of findings that differ between two times.
import type { Schemas } from '@evidenced/client';
import { historiesOf } from './values';

type Drawn = Schemas['ConclusionValue'];
export type ChangedConclusion = { name: string; was: string; now: string };

const textOf = (drawn?: Drawn) => drawn?.conclusion.statement ?? 'No rated conclusion';

/** An outdated rating has no certainty. */
const differ = ({ conclusion: was }: Drawn, { conclusion: is }: Drawn) =>
  was.direction !== is.direction ||
  was.size !== is.size ||
  (!!was.certainty && !!is.certainty && was.certainty !== is.certainty);

export const changedConclusions = (before: Drawn[], after: Drawn[]): ChangedConclusion[] =>
  historiesOf(before, after)
    .filter(({ before: was, after: is }) => was && (!is || differ(was, is)))
    .map(({ before: was, after: is, latest }) => ({ name: latest.name, was: textOf(was), now: textOf(is) }));
