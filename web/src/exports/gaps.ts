// Why studies have no final answers in a form's export. Pure.
import type { Schemas } from '@evidenced/client';

const CAUSES: Record<keyof Schemas['GoldLeftOut'], string> = {
  gone: 'removed or merged',
  excluded: 'excluded after extraction',
  waiting: 'undecided at screening again',
  notRetrieved: 'without a full text',
  retracted: 'with retracted final answers',
  split: 'split from a duplicate after reconciliation',
  linked: 'linked to a main report',
};

type Counts = {
  /** The studies in the form's stage. */
  inStage: number;
  exported: number;
  /** Extracted, and never compared. */
  awaiting: number;
  leftOut?: Partial<Schemas['GoldLeftOut']>;
};

/** Counts each study once. One whose forms need updating is still exported, so the stage's progress cannot tell. */
export function gapsOf({ inStage, exported, awaiting, leftOut = {} }: Counts): [studies: number, cause: string][] {
  const unfinished = inStage - exported - awaiting - (leftOut.retracted ?? 0) - (leftOut.split ?? 0);
  const gaps: [number, string][] = [
    [awaiting, 'awaiting comparison or approval'],
    [unfinished, 'not fully extracted yet'],
    ...Object.entries(leftOut).map(([cause, n]): [number, string] => [n, CAUSES[cause as keyof typeof CAUSES]]),
  ];
  return gaps.filter(([n]) => n > 0);
}
