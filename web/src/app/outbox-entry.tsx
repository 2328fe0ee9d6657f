import { outbox } from '../api/commands';
import { Failure } from '../api/failure';
import type { Entry } from '../api/outbox';
import { Note, type Tone } from '../ui/layout';

const VOTE_CAUSES: Record<string, string> = {
  StaleBase: 'The criteria have changed, or you have voted on this study elsewhere. Open it to vote again.',
  AtCapacity: 'Your colleagues have taken this study meanwhile.',
  EnoughReviewers: 'This study already has all the votes it needs.',
  StageCompleted: 'The stage has been completed.',
  StepLocked: 'This study has left the stage.',
  NotFound: 'This study has been removed or merged, or you are no longer in this project.',
};

function statusOf({ state, problem, vote, body }: Entry): [string, Tone] {
  switch (state) {
    case 'waiting':
      return [`waiting for the server. ${(problem?.outcome !== 'Unauthenticated' && problem?.detail) || ''}`, 'warn'];
    case 'unconfirmed':
      return ['the server has not confirmed this.', 'warn'];
    case 'discarded':
    case 'dismissed':
      return ['no longer sent, but it may have arrived. You will be told if it did.', 'warn'];
    case 'done':
      return ['this reached the server and is saved.', 'good'];
    case 'refused': {
      const notes = vote && (body as { notes?: string }).notes;
      const cause = (vote && VOTE_CAUSES[problem!.outcome]) ?? new Failure(problem!).message;
      return [`not saved. ${cause}${notes ? ` Your note: ${notes}` : ''}`, 'bad'];
    }
  }
}

export function OutboxEntry({ entry }: { entry: Entry }) {
  const { id, label, state, page, vote, problem } = entry;
  const [status, tone] = statusOf(entry);
  return (
    <Note tone={tone}>
      <p class="grow">
        <b>{label}:</b> {status}
      </p>
      {page !== location.hash && <a href={page}>{vote ? 'Open the study' : 'Open its page'}</a>}
      {(state === 'unconfirmed' || (state === 'refused' && vote && problem?.outcome !== 'StaleBase')) && (
        <button onClick={() => outbox.send(id)}>Send again</button>
      )}
      {state === 'waiting' || state === 'unconfirmed' ? (
        <button onClick={() => outbox.discard(id)}>Do not send</button>
      ) : (
        <button onClick={() => outbox.dismiss(id)}>Dismiss</button>
      )}
    </Note>
  );
}
