// The percentage beside a count that has no quote. It is a line of the count's note, which the daemon checks against n. Pure.
import { linesOf } from './doubts';
import type { Answer } from './tree';

const PREFIX = 'Printed as ';
const LINE = new RegExp(String.raw`^${PREFIX}\d+ \([\d.]+%\)$`);

/** Replaces the line of an earlier fill. Without `percent`, it only removes that. */
export const withPercentage = (notes: Answer['notes'], count: string, percent?: string): string | null =>
  [
    ...linesOf(notes).filter((line) => !LINE.test(line)),
    ...(percent ? [`${PREFIX}${count} (${percent.replace(/[^\d]+/, '.')}%)`] : []),
  ].join('\n') || null;
