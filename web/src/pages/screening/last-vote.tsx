// Says what the last key press did.
import { useProject } from '../../api/context';
import type { VoteChoice } from '../../rules/vote';

/** By stage, since the page was loaded. */
export const lastVotes = new Map<string, { study: string; choice: VoteChoice | 'skip' | 'notRetrieved' }>();

const VOTED = { include: 'to include', maybe: 'Maybe on', exclude: 'to exclude' };

export function LastVote({ stage, otherwise }: { stage: string; otherwise: string }) {
  const { link } = useProject(),
    vote = lastVotes.get(stage);
  if (!vote) return <>{otherwise}</>;
  if (vote.choice === 'skip') return <>You skipped the previous study.</>;
  if (vote.choice === 'notRetrieved') return <>You recorded that the previous study cannot be retrieved.</>;
  return (
    <>
      You voted {VOTED[vote.choice]} the previous study.{' '}
      <a href={link('screen', stage, vote.study)}>Change that vote</a>
    </>
  );
}
