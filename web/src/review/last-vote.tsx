// The way back after a slip of the finger.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../context';

/** By stage, since the page was loaded. */
export const lastVotes = new Map<string, { study: string; decision: Schemas['Verdict'] }>();

export function LastVote({ stage }: { stage: string }) {
  const { link } = useProject(),
    vote = lastVotes.get(stage);
  return vote ? (
    <>
      You voted to {vote.decision} the previous study. <a href={link('screen', stage, vote.study)}>Change that vote</a>
    </>
  ) : (
    <>&nbsp;</>
  );
}
