// On every page of a project: the votes that the server does not have.
import type { QueuedVote } from '@evidenced/client';
import { useLayoutEffect } from 'preact/hooks';
import { signIn } from '../api/auth';
import { useProject } from '../api/context';
import { isWorkAtRisk, KEEP_TAB_OPEN } from '../api/storage';
import { Button } from '../ui/controls';
import { count, titleOf, words } from '../rules/format';
import { useRedraw } from '../ui/hooks';
import { Note } from '../ui/layout';
import { choiceOf } from '../rules/vote';

const CAUSES: Record<string, string> = {
  Unauthenticated: 'You were signed out. Sign in, and it will be sent.',
  StaleBase: 'The criteria have changed, or you have voted on this study elsewhere.',
  AtCapacity: 'Your colleagues have taken this study meanwhile.',
  EnoughReviewers: 'This study already has all the votes it needs.',
  StageCompleted: 'The stage has been completed.',
  StepLocked: 'This study has left the stage.',
  NotFound: 'This study has been removed or merged, or you are no longer in this project.',
};

function RefusedVote({ vote }: { vote: QueuedVote }) {
  const { api, link } = useProject();
  const { outcome, detail } = vote.refusal!;
  const what = vote.kind === 'skip' ? 'skip' : `vote (${words(choiceOf(vote.body))})`;
  return (
    <Note tone="bad">
      <p class="grow">
        <b>Your {what} was not saved</b> for “{titleOf(vote)}”.{' '}
        {CAUSES[outcome] ?? detail ?? 'The server sent an unexpected response.'}
        {vote.body.notes && ` Your note: ${vote.body.notes}`}
      </p>
      {outcome === 'Unauthenticated' ? (
        <Button onClick={signIn}>Sign in again</Button>
      ) : (
        <>
          <a class="button" href={link('screen', vote.stage, vote.study)}>
            Open the study
          </a>
          <Button onClick={() => api.client.votes.retry(vote.id)}>Send again</Button>
          <Button onClick={() => api.client.votes.discard(vote.id)}>Discard</Button>
        </>
      )}
    </Note>
  );
}

export function UnsentVotes() {
  const { client, project } = useProject().api;
  const redraw = useRedraw();
  useLayoutEffect(() => {
    const stop = client.votes.subscribe(redraw);
    client.votes.resume();
    return stop;
  }, [client]);
  const votes = client.votes.list(project);
  const waiting = votes.filter(({ refusal }) => !refusal);
  if (!votes.some(({ refusal, isDelayed }) => refusal || isDelayed)) return null;
  return (
    <div class="stack tight unsent-notes">
      {votes.map((vote) => vote.refusal && <RefusedVote key={vote.id} vote={vote} />)}
      {waiting.some(({ isDelayed }) => isDelayed) && (
        <Note tone="warn">
          {count(waiting.length, 'vote is', 'votes are')} waiting for the server.{' '}
          {isWorkAtRisk() ? KEEP_TAB_OPEN : 'Nothing is lost if you close this tab.'}
        </Note>
      )}
    </div>
  );
}
