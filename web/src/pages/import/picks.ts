import { createContext } from 'preact';

/** The study that the lead has picked for each doubtful row: its id, 'new', or 'skip'. */
export type Picks = Record<number, string | undefined>;

export const PicksContext = createContext<{
  picks: Picks;
  pick: (row: number, study: string | undefined) => void;
  checkAgain: () => void;
} | null>(null);
