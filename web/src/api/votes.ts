// Votes and skips: outbox entries that no page has to wait for.
import type { Schemas, VoteInput } from '@evidenced/client';
import { titleOf, words } from '../rules/format';
import { choiceOf } from '../rules/vote';
import { outbox, SLOW_MS } from './commands';
import { projectLink } from './context';
import type { Command, Entry } from './outbox';
import { countVote, refreshAfterVote } from './query';

function commandOf(input: VoteInput): Command {
  const { project, stage, study, kind, body } = input;
  return {
    label: `${input.kind === 'skip' ? 'Skip' : `Vote ${words(choiceOf(input.body))} on`} “${titleOf(input)}”`,
    path: `/v1/projects/${project}/stages/${stage}/studies/${study}/${kind}`,
    body,
    project,
    page: projectLink(project, 'screen', stage, study),
    resumes: true,
    vote: { stage, study },
  };
}

type VoteOptions = {
  /** The vote is sent only after this. */
  after?: Promise<unknown>;
  /** It is the first on its study, and more follow. The counts are then not read again. */
  isInRun?: boolean;
};

export function castVote(input: VoteInput, { after, isInRun }: VoteOptions = {}) {
  const added = outbox.add<Partial<Schemas['DecisionReceipt']>>(commandOf(input), after);
  void added.sent.then(({ outcome }) => {
    if (!isInRun || outcome !== 'Done') return refreshAfterVote(outcome === 'StaleBase');
    if (input.kind === 'decision') countVote(input.project, input.stage);
  });
  return added;
}

type CastVote = ReturnType<typeof castVote>;

/** For a vote that this tab has not tried to send. If another tab has sent it, it is listed as saved. */
export function dropVote({ id }: CastVote): void {
  void outbox.discard(id);
  outbox.dismiss(id);
}

/**
 * Stops sending a vote, and resolves to the decision to withdraw if it was saved. Without a prompt response it is
 * discarded, and the banner reports if it has arrived after all.
 */
export async function recallVote({ id, sent }: CastVote): Promise<string | undefined> {
  const hasFailed = !navigator.onLine || outbox.list().some((entry) => entry.id === id && entry.problem);
  await Promise.race([sent, new Promise((resolve) => setTimeout(resolve, hasFailed ? 0 : SLOW_MS))]);
  if (outbox.list().some((entry) => entry.id === id && entry.state === 'waiting')) return void outbox.discard(id);
  const result = await sent;
  if (result.outcome === 'Done') return result.receipt.decisionId;
  if (result.outcome === 'SavedEarlier') throw new Error('That vote is saved. Change it under My votes.');
  outbox.dismiss(id);
  return undefined;
}

export const unsentVotes = (stage: string): Entry[] =>
  outbox.list().filter(({ vote, state }) => vote?.stage === stage && state !== 'done');
