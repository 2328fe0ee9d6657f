import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { QuoteList } from '../../components/quotes/quote-list';
import { VoteBadge } from '../../components/votes/vote-badge';
import { reasonText } from '../../rules/vote';
import { Avatar } from '../../ui/avatar';
import type { Voter } from './use-voters';

type Props = { voters: Voter[]; profile: Schemas['ProfileView']; children?: ComponentChildren };

/** A column of votes for each button of the decision. A Maybe is above Include, and so are the children. */
export function ConflictVotes({ voters, profile, children }: Props) {
  const column = (decision: Schemas['Verdict']) => (
    <div class="stack tight">
      {decision === 'include' && children}
      {voters
        .filter(({ vote }) => vote.decision === decision)
        .map(({ vote, label, avatar }) => (
          <section key={vote.id} aria-label={`Vote of ${label}`}>
            <div class="row tight">
              <Avatar name={avatar} /> <h2>{label}</h2> <VoteBadge vote={vote} />
            </div>
            <p class="lines">
              {vote.reason && <b>{reasonText(vote, profile)}. </b>}
              {vote.notes}
            </p>
            <QuoteList quotes={vote.quotes} />
          </section>
        ))}
    </div>
  );
  return (
    <div class="conflict-votes" role="group" aria-label="Votes" tabIndex={0}>
      {column('include')}
      {column('exclude')}
    </div>
  );
}
