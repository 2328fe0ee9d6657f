import { createContext } from 'preact';

/** The study that the lead has picked for each doubtful row: its id, or 'new'. */
export type Picks = Record<number, string>;

export const PicksContext = createContext<{
  picks: Picks;
  pick: (row: number, study: string) => void;
  checkAgain: () => void;
} | null>(null);
